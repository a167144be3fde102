import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { Shape } from '../../map/model/picture.ts';
import type { Scene } from '../diagram.ts';
import { isNarrow, partiesOn, partyRow } from '../parties.ts';
import type { Words } from './words.ts';

const mostParties = 4;

/** If the learner's command has sent several requests to one port: how many each container answered. */
export function answersOf(scene: Scene, w: Words): { readonly row: Shape; readonly sentence: string } | undefined {
  const { view, hosts, request, command } = scene;
  if (!request || !command || request.from === 'browser') return undefined;
  const sent = view.requests.filter(
    ({ from, port, at }) =>
      from === request.from && port === request.port && command.at <= at && at <= (command.endedAt ?? at),
  );
  const shares = hosts
    .flatMap(partiesOn)
    .map((party) => ({
      party,
      n: sent.filter(({ containerId, outcome }) => containerId === party.id && outcome === 'answered').length,
    }))
    .filter(({ n }) => n > 0)
    .sort((a, b) => a.party.name.localeCompare(b.party.name, 'en', { numeric: true }));
  if (sent.length < 2 || shares.length === 0) return undefined;
  // Apps often answer with their host name, which is the start of the container's ID.
  const hasIds = shares.length < mostParties && !isNarrow(scene) && shares.every(({ party }) => party.name.length < 12);
  const shown = shares
    .slice(0, mostParties)
    .map(({ party, n }) => partyRow(party, `${hasIds ? `(${code(party.id.slice(0, 12))}) ` : ''}×${n}`, scene));
  const more: Shape[] = shares.length > shown.length ? [{ is: 'text', text: `+${shares.length - shown.length}` }] : [];
  return {
    row: { is: 'row', shapes: [{ is: 'text', text: w.answeredBy, tone: 'quiet' }, ...shown, ...more] },
    sentence: fill(w.says.shared, { all: sent.length, n: shares.length }),
  };
}
