import type { Party } from '../../../lab/journeys/journey.ts';
import { code } from '../map/model/code.ts';
import type { HostRow } from '../map/model/hosts.ts';
import type { Shape } from '../map/model/picture.ts';
import type { Scene } from './diagram.ts';

/** The containers that are running on a host, whatever the managers believe. */
export const partiesOn = ({ name: host, view, tasks }: HostRow): Party[] =>
  Object.values(view.containers)
    .filter((container) => container.host === host && /running|paused/.test(container.state))
    .map(({ id, name, taskId, networks }) => {
      const row = tasks.find((each) => each.id === taskId);
      return { id, host, name: row?.name ?? name.replace(/\.\w{25}$/, ''), serviceId: row?.serviceId, networks };
    })
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));

/** With more than three hosts in a row, a name and its address no longer fit on one line. */
export const isNarrow = ({ hosts }: Scene): boolean => hosts.length > 3;

/** A name for inside a host. Its end is kept, since a stack's services all begin alike. */
export function nameInHost(name: string, scene: Scene): string {
  const most = isNarrow(scene) ? 11 : 24;
  return name.length > most ? `…${name.slice(1 - most)}` : name;
}

/** A task's hexagon. A standalone container has none. */
const hexOf = ({ name, serviceId }: Party, { colourOf }: Scene): Shape[] =>
  serviceId === undefined ? [] : [{ is: 'hex', colour: colourOf(serviceId), label: /\.(\d+)$/.exec(name)?.[1] ?? 'G' }];

/** A container's name, with a word or an address after it. */
export const partyRow = (party: Party, note: string | undefined, scene: Scene): Shape => ({
  is: 'row',
  shapes: [...hexOf(party, scene), { is: 'text', text: `${code(party.name)} ${note ?? ''}`.trim() }],
});

/** The most hexagons in one line of a narrow host. */
const mostHexes = 3;

/** Containers with their addresses on a network. The last of the `lines` stands for all that don't fit. */
export function partyList(parties: readonly Party[], network: string, lines: number, scene: Scene): Shape[] {
  const named = parties.length <= lines ? parties : parties.slice(0, Math.max(0, lines - 1));
  const rest = parties.slice(named.length);
  const rows = named.map((party) =>
    partyRow({ ...party, name: nameInHost(party.name, scene) }, party.networks[network], scene),
  );
  if (rest.length === 0) return rows;
  const hexes = rest.flatMap((party) => hexOf(party, scene)).slice(0, mostHexes * (isNarrow(scene) ? 1 : 2));
  const more: Shape[] = rest.length > hexes.length ? [{ is: 'text', text: `+${rest.length - hexes.length}` }] : [];
  return [...rows, { is: 'row', shapes: [...hexes, ...more] }];
}
