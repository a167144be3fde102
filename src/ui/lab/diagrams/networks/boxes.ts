import type { Journey } from '../../../../lab/journeys/journey.ts';
import { fill } from '../../../words/index.ts';
import type { Shape, Tone } from '../../map/model/picture.ts';
import type { Scene } from '../diagram.ts';
import { isNarrow, nameInHost, partyRow } from '../parties.ts';
import type { Words } from './words.ts';

export const line = (text: string, tone?: Tone): Shape => ({ is: 'text', text, tone });

/** A place on a journey, which links can start or end at. */
export const box = (id: string, shapes: readonly Shape[], tone: Tone = 'accent'): Shape => ({
  is: 'column',
  id,
  shapes,
  tone,
});

export const openPort = (mode: 'ingress' | 'host', port: string, w: Words): Shape => ({
  is: 'tag',
  icon: 'port',
  tone: 'accent',
  text: fill(w.ports[mode], { port }),
});

/** Who asks. */
export function clientOf({ client, origin }: Journey, scene: Scene, w: Words): Shape {
  if (client)
    return partyRow({ ...client, name: nameInHost(client.name, scene) }, isNarrow(scene) ? undefined : w.asks, scene);
  return origin === 'browser'
    ? { is: 'text', icon: 'browser', text: w.fromBrowser }
    : { is: 'text', icon: 'terminal', text: w.fromHost };
}
