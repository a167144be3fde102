import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { Shape } from '../../map/model/picture.ts';
import type { ServiceScene } from './service.ts';

/* The alert rules of a Prometheus that runs in the lab. */

const mostAlerts = 4;
const tones = { firing: 'bad', pending: 'warn', inactive: undefined } as const;

export function alertsOf({ details, w: { alerts: w } }: ServiceScene): Shape[] {
  return (details?.alerts ?? [])
    .toSorted((a, b) => Number(b.state === 'firing') - Number(a.state === 'firing'))
    .slice(0, mostAlerts)
    .map(({ name, state }): Shape => {
      const label = fill(w[state], { name: code(name) });
      return { is: 'tag', icon: 'bell', text: `${code(name)} ${state}`, label, tone: tones[state] };
    });
}
