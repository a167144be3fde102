import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { Shape } from '../../map/model/picture.ts';
import type { ServiceScene } from './service.ts';

/* The alert rules of a Prometheus that runs in the lab. */

const mostAlerts = 4;
const tones = { firing: 'bad', pending: 'warn', inactive: undefined } as const;

export function alertsOf({ details, w: { alerts: w } }: ServiceScene): Shape[] {
  const tags = (details?.alerts ?? [])
    .toSorted((a, b) => Number(b.state === 'firing') - Number(a.state === 'firing'))
    .slice(0, mostAlerts)
    .map(({ name, state }): Shape => ({ is: 'tag', text: fill(w[state], { name: code(name) }), tone: tones[state] }));
  return tags.length > 0 ? [{ is: 'row', shapes: [{ is: 'text', text: w.title, isBold: true }, ...tags] }] : [];
}
