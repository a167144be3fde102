import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { Shape } from '../../map/model/picture.ts';
import type { ServiceScene } from './service.ts';

/* A task history limit that someone has changed. */

const usualLimit = 5;
const mostSlots = 4;

function limitOf({ view, details }: ServiceScene): number | undefined {
  const n = view.swarm!.spec.Orchestration.TaskHistoryRetentionLimit ?? usualLimit;
  return details && n > 0 && n !== usualLimit ? n : undefined;
}

/** The tasks that each slot has now, against the limit. */
export function retentionOf(scene: ServiceScene): Shape[] {
  const { service, wanted, past, colourOf, w } = scene;
  const n = limitOf(scene);
  if (n === undefined || service.mode !== 'replicated') return [];
  const slots = wanted.slice(0, mostSlots).map(({ name, label }): Shape => {
    const kept = [label, ...past.flatMap((row) => (row.label === label ? label : []))].slice(0, usualLimit);
    const hexes = kept.map((_, i): Shape => ({
      is: 'hex',
      symbol: { label, colour: colourOf(service.id), look: i ? 'past' : 'new' },
    }));
    const text = fill(w.kept, { slot: code(name), n: kept.length, most: n });
    return {
      is: 'row',
      tone: kept.length > n ? 'warn' : 'quiet',
      label: text,
      shapes: [...hexes, { is: 'text', text: `${kept.length}/${n}` }],
    };
  });
  return [{ is: 'row', isOptional: true, shapes: slots }];
}
