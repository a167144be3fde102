import type { Journey, Place } from '../../../../lab/journeys/journey.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { Shape, Tone } from '../../map/model/picture.ts';
import { isByName, reaches, type Stage } from './story.ts';
import type { Words } from './words.ts';

/** Something that happened to a request on its way. */
export interface Hop {
  readonly stage: Stage;
  readonly text: string;
  readonly note?: string | undefined;
  readonly tone?: Tone;
}

/** Who asks, and for what. */
export const firstHop = ({ client, origin, host, to, port }: Journey, w: Words): Hop => ({
  stage: 'send',
  text: client ? code(client.name) : origin === 'browser' ? w.fromBrowser : code(host),
  note: `→\u00a0${port === 0 ? to : `${to}:${port}`}`,
});

/** What happened between the client and the end, as far as the request got. */
export function hopsOf(journey: Journey, w: Words): Hop[] {
  const { entry, balancer, tunnel, sender, to, addresses } = journey;
  const n = balancer?.candidates.length ?? 0;
  const resolved = isByName(journey) ? fill(w.resolved, { name: code(to), addresses: addresses[0] ?? '' }) : to;
  const hops: [Place, Hop | false | undefined][] = [
    ['client', !entry && !balancer && isByName(journey) && { stage: 'send', text: resolved }],
    [
      'balancer',
      balancer &&
        (entry
          ? {
              stage: 'pick',
              text: w.mesh,
              note: n > 1 ? fill(w.meshPicks, { n }) : n > 0 ? w.meshPicksOnly : undefined,
            }
          : { stage: 'pick', text: resolved, note: n > 0 ? fill(w.virtualPicks, { n }) : w.virtual }),
    ],
    [
      'departure',
      sender &&
        (sender.own === sender.seen
          ? { stage: 'send', text: w.sender.kept, note: sender.own }
          : { stage: 'rewrite', text: w.sender.changed, note: `${sender.own} →\u00a0${sender.seen}` }),
    ],
    [
      'link',
      tunnel && {
        stage: 'cross',
        text: tunnel.isEncrypted ? w.packedEncrypted : w.packed,
        note: `→\u00a0${tunnel.to}`,
      },
    ],
  ];
  return hops.flatMap(([place, hop]) => (hop && reaches(journey, place) ? hop : []));
}

/** A request's hops in a row. While it's being played, only the present one stands out. */
export const itineraryOf = (hops: readonly Hop[], present: Stage | undefined): Shape => ({
  is: 'row',
  isSequence: true,
  shapes: hops.map(({ stage, text, note, tone }) => ({
    is: 'tag',
    text,
    note,
    tone: present === undefined ? tone : stage === present ? (tone ?? 'accent') : undefined,
  })),
});
