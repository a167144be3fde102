import { stackName } from '../../model/stack-name.ts';
import type { Task } from '../../model/worker.ts';
import { examples } from './examples.ts';

/** Everything that the visitor has entered on the rehearsal page. */
export interface Draft {
  /** The stack's name; empty until the visitor types one. */
  readonly name: string;
  readonly fileName: string;
  /** The stack file to deploy. */
  readonly stack: string;
  /** The stack file that's running; may be empty. */
  readonly before: string;
  readonly target: 'empty' | 'imported';
  /** The size of the empty swarm, if the visitor has chosen one. */
  readonly nodes: number | undefined;
  /** The description of the imported swarm. */
  readonly swarm: string;
  readonly variables: Readonly<Record<string, string>>;
  readonly prune: boolean;
}

export const emptyDraft: Draft = {
  name: '',
  fileName: 'stack.yml',
  stack: '',
  before: '',
  target: 'empty',
  nodes: undefined,
  swarm: '',
  variables: {},
  prune: false,
};

/** A text as the editor holds it: without a BOM, and with LF line endings. */
export const normalized = (text: string): string => text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');

const isBlank = (text: string): boolean => text.trim() === '';

/** The input that a draft needs before it can be rehearsed, if any. */
export function missingInput({ stack, target, swarm }: Draft): 'stack' | 'swarm' | undefined {
  if (isBlank(stack)) return 'stack';
  return target === 'imported' && isBlank(swarm) ? 'swarm' : undefined;
}

/** A variable that the files use. `line` is its first line in the new file; undefined if only the running version has it. */
export interface UsedVariable {
  readonly name: string;
  readonly line: number | undefined;
}

/** `$NAME` or `${NAME…}`. `$$` is an escaped dollar sign. */
const reference = /\$\$|\$\{?([a-z_]\w*)/gi;
/** An entry of `environment` without a value, which Docker takes from the shell. */
const passedOn = /^\s*(?:-\s+["']?([a-z_]\w*)["']?|([a-z_]\w*):)\s*$/i;

/** Works line by line instead of parsing, because the file is often invalid while it's being edited. */
function variablesIn(text: string): UsedVariable[] {
  /** The indentation of the `environment` key that the line is under. */
  let environment = Infinity;
  return text.split('\n').flatMap((line, i) => {
    if (/^\s*(#|$)/.test(line)) return [];
    const indent = line.search(/[^\s-]/);
    const [, listed, mapped] = (indent > environment && passedOn.exec(line)) || [];
    if (indent <= environment) environment = /^\s*environment:/.test(line) ? indent : Infinity;
    const names = [listed, mapped, ...[...line.matchAll(reference)].map(([, name]) => name)];
    return names.flatMap((name) => (name === undefined ? [] : [{ name, line: i + 1 }]));
  });
}

export function usedVariables({ stack, before }: Draft): UsedVariable[] {
  const found = new Map<string, number | undefined>();
  for (const { name, line } of variablesIn(stack)) if (!found.has(name)) found.set(name, line);
  for (const { name } of variablesIn(before)) if (!found.has(name)) found.set(name, undefined);
  return [...found].map(([name, line]) => ({ name, line }));
}

/** A guess at the stack's name. A file name such as docker-compose.yml says nothing about it. */
export const assumedName = (fileName: string): string =>
  stackName(fileName.replace(/^(docker-)?(compose|stack)\b.*|\.ya?ml$/i, ''));

/** What the worker gets for a draft. */
export function taskOf(draft: Draft): Task {
  const { fileName, stack, before, target, nodes, swarm, variables, prune } = draft;
  const isNameStated = !isBlank(draft.name);
  const name = isNameStated ? stackName(draft.name) : assumedName(fileName);
  const assumptions = nodes === undefined ? {} : { hosts: nodes, ...(nodes < 3 && { managers: 1 }) };
  return {
    name,
    isNameStated,
    files: [{ name: fileName, text: normalized(stack) }],
    ...(isBlank(before) ? {} : { before: [{ name: `${name}.running.yml`, text: normalized(before) }] }),
    ...(target === 'imported' ? { swarm } : { assumptions }),
    variables,
    prune,
  };
}

/** What differs between two tasks: the new file, some other input, or nothing. */
export function differenceOf(a: Task, b: Task): 'file' | 'settings' | undefined {
  if (a.files[0]?.text !== b.files[0]?.text) return 'file';
  // A swarm's description can be megabytes long, and this runs on every keystroke.
  const rest = (task: Task): string => JSON.stringify({ ...task, swarm: undefined });
  return a.swarm === b.swarm && rest(a) === rest(b) ? undefined : 'settings';
}

/**
 * Whether a draft still has an example's running version, although the file or the swarm is now the visitor's own. The
 * report would then compare two unrelated stacks.
 */
export function hasLeftoverExample({ stack, before, target, swarm }: Draft): boolean {
  if (before === '' || !Object.values(examples).some((example) => example.before === before)) return false;
  if (target === 'imported' && !isBlank(swarm)) return true;
  const lines = new Set(stack.split('\n'));
  const original = before.trim().split('\n');
  // Any two stack files have lines such as `deploy:` in common.
  const share = stack.includes('registry.example/shop/') ? 0.5 : 0.8;
  return original.filter((line) => lines.has(line)).length < share * original.length;
}
