import type { Code, Nodes, Root } from 'mdast';
import { allOf } from './html.ts';
import { markedKind } from './lab-block-line.ts';

/** A fenced block that holds a part of `lab.yaml`: `yaml lab` has its top-level fields, and `yaml step` a step's. */
export interface LabBlock {
  readonly kind: 'lab' | 'step';
  /** The line of its opening fence. */
  readonly line: number;
  readonly text: string;
}

export const labBlockKind = (node: Nodes): LabBlock['kind'] | undefined =>
  node.type === 'code' ? markedKind(`${node.lang} ${node.meta}`) : undefined;

export const labBlocksIn = (root: Root): LabBlock[] =>
  allOf(root).flatMap((node) => {
    const kind = labBlockKind(node);
    return kind ? { kind, line: node.position!.start.line, text: (node as Code).value } : [];
  });

/** Whether a block without the mark looks like one that should have it. A title or `skip` says that it shouldn't. */
export const lacksMark = (node: Nodes): boolean =>
  node.type === 'code' &&
  /^(?:ya?ml|lab|step)$/i.test(node.lang ?? '') &&
  !labBlockKind(node) &&
  (!/^y/i.test(node.lang!) ||
    (!/=|\bskip\b/.test(node.meta ?? '') && /^(?:checks|solution|setup|engine):/m.test(node.value)));
