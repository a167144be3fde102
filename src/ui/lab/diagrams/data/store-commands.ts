import { code } from '../../map/model/code.ts';
import type { Shape } from '../../map/model/picture.ts';
import { ownCommands } from '../own-command.ts';
import type { DataScene, Reference, Words } from './owners.ts';

/* What the learner's latest command has shown about a secret or a config, since it changes little or nothing. */

function operandOf(scene: DataScene, verb: string): Reference | undefined {
  const last = ownCommands(scene, `secret ${verb}`, `config ${verb}`).at(-1);
  const [name = ''] = last?.operands ?? [];
  // The shell would have to expand anything else.
  return /^[\w.-]+$/.test(name) ? { kind: last!.name.startsWith('secret') ? 'secret' : 'config', name } : undefined;
}

/** A multiple of four, so that it can be decoded. */
const excerptLength = 24;

/** What `inspect` has given away of the content. */
export function inspectionOf(scene: DataScene, { inspection: w }: Words): Shape[] {
  const { kind, name } = operandOf(scene, 'inspect') ?? {};
  const config = Object.values(scene.view.swarm?.configs ?? {}).find((each) => kind === 'config' && each.name === name);
  if (kind !== 'secret' && !config?.data) return [];
  const asked: Shape = { is: 'tag', icon: 'terminal', text: code(`${kind} inspect`), note: name };
  if (!config)
    return [{ is: 'row', isSequence: true, shapes: [asked, { is: 'tag', text: w.withheld, isDashed: true }] }];
  const more = config.data.length > excerptLength ? '…' : '';
  const encoded = config.data.slice(0, excerptLength);
  const decoded = new TextDecoder().decode(Uint8Array.from(atob(encoded), (each) => each.charCodeAt(0)));
  const shapes: Shape[] = [
    asked,
    { is: 'tag', text: w.encoded, note: encoded + more },
    { is: 'tag', text: w.decoded, note: decoded.replace(/[\s`\p{C}\uFFFD]+/gu, ' ').trim() + more, tone: 'accent' },
  ];
  return [{ is: 'row', isSequence: true, shapes }];
}
