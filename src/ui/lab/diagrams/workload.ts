import { listOf } from '../map/model/brief.ts';
import { code } from '../map/model/code.ts';
import type { Picture, Shape } from '../map/model/picture.ts';
import { plainPicture } from '../map/model/plain-picture.ts';
import { groupWaiting, withoutNode } from '../map/model/tasks.ts';
import type { Scene } from './diagram.ts';

/** Only what runs where, for a diagram that has nothing else to show. */
export function workloadPicture({ view, hosts, t }: Scene, sentence: string, choices: readonly Shape[] = []): Picture {
  const plain = plainPicture(view, hosts, t);
  const waiting = groupWaiting(withoutNode(view, t)).map(({ name, word }) => `${code(name)} ${word}`);
  const below: Shape[] =
    waiting.length > 0 ? [{ is: 'text', text: `${t.unassigned}: ${listOf(waiting, 4)}`, tone: 'warn' }] : [];
  return { ...plain, above: [...plain.above!, ...choices], hasVisitorPaths: false, below, sentence };
}
