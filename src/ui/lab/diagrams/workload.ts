import { listOf } from '../map/model/brief.ts';
import { code } from '../map/model/code.ts';
import type { Picture, Shape } from '../map/model/picture.ts';
import { plainPicture } from '../map/model/plain-picture.ts';
import { groupWaiting, withoutNode } from '../map/model/tasks.ts';
import type { Scene } from './diagram.ts';

/** The tasks that are on no host. */
export function unassignedOf({ view, t }: Scene): Shape[] {
  const waiting = groupWaiting(withoutNode(view, t)).map(({ name, word }) => `${code(name)} ${word}`);
  return waiting.length > 0 ? [{ is: 'text', text: `${t.unassigned}: ${listOf(waiting, 4)}`, tone: 'warn' }] : [];
}

/** Only what runs where, for a diagram that has nothing else to show. */
export function workloadPicture(scene: Scene, sentence: string, choices: readonly Shape[] = []): Picture {
  const { view, hosts, t } = scene;
  const plain = plainPicture(view, hosts, t);
  const below = unassignedOf(scene);
  return { ...plain, above: [...plain.above!, ...choices], hasVisitorPaths: false, below, sentence };
}
