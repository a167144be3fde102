import type { View } from '../../../../lab/index.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { Picture, Shape } from '../../map/model/picture.ts';
import type { Scene } from '../diagram.ts';
import { isNarrow, partiesOn, partyList } from '../parties.ts';
import type { NetworkTopic, Topic } from './topics.ts';
import type { Words } from './words.ts';

/** The characters that fit into the line of virtual IPs. */
const lineLength = 80;

/** A band's label. Networks that only one host has aren't the swarm's. */
export function bandLabel(name: string, { swarm }: View, w: Words): string {
  const network = Object.values(swarm?.networks ?? {}).find((each) => each.name === name);
  const label = network?.ingress ? w.bands.ingress : network?.driver === 'overlay' ? w.bands.overlay : w.bands.local;
  return fill(label, { name: code(name), subnet: network?.subnet ?? '' }).trim();
}

/** The chosen overlay and one more, each with the containers on it. */
export function drawOverlays(chosen: NetworkTopic, topics: readonly Topic[], scene: Scene, w: Words): Picture {
  const { view, hosts } = scene;
  const others = topics.filter((topic) => topic.is === 'network').filter((topic) => topic !== chosen);
  const neighbor =
    others.findLast(({ services }) => services.some((each) => chosen.services.includes(each))) ?? others.at(-1);
  const shown = topics.filter((topic) => topic === chosen || topic === neighbor).map(({ name }) => name);
  const parties = hosts.map((row) => (row.apart ? [] : partiesOn(row)));
  const membersOf = (name: string) => parties.map((list) => list.filter(({ networks }) => name in networks));

  // In a narrow host, a name and its address take two lines.
  const allLines = (isNarrow(scene) ? 4 : 7 - shown.length) - (view.visitors ? 1 : 0);
  const fullest = (name: string): number => Math.max(1, ...membersOf(name).map(({ length }) => length));
  const otherLines = neighbor
    ? Math.min(fullest(neighbor.name), Math.max(allLines >> 1, allLines - fullest(chosen.name)))
    : 0;
  const linesOf = (name: string): number => (name === chosen.name ? allLines - otherLines : otherLines);

  const members = membersOf(chosen.name);
  const facts = {
    name: code(chosen.name),
    n: members.flat().length,
    hosts: members.filter((list) => list.length > 0).length,
  };
  return {
    below: virtualIpsOf(chosen, scene, w),
    tiers: shown.map((name) => ({ label: bandLabel(name, view, w), tone: 'accent' })),
    hosts: Object.fromEntries(
      hosts.map(({ name: host }, i) => [
        host,
        { tiers: shown.map((name) => partyList(membersOf(name)[i]!, name, linesOf(name), scene)), isTerse: true },
      ]),
    ),
    sentence: fill(facts.n === 0 ? w.says.empty : w.says.overlay, facts),
  };
}

/** The newest services' virtual IPs on a network. They also say which color is which service's. */
function virtualIpsOf({ name, network, services }: NetworkTopic, { colourOf }: Scene, w: Words): Shape[] {
  const all = services.filter(({ virtualIps }) => network.id in virtualIps);
  let room = lineLength - name.length;
  const shown = all
    .toReversed()
    .filter((service) => (room -= service.name.length + 14) >= 0)
    .reverse();
  const shapes = shown.map((service): Shape => ({
    is: 'row',
    shapes: [
      { is: 'hex', colour: colourOf(service.id) },
      { is: 'text', text: `${code(service.name)} ${service.virtualIps[network.id]!.split('/')[0]!}` },
    ],
  }));
  const more: Shape[] = all.length > shown.length ? [{ is: 'text', text: `+${all.length - shown.length}` }] : [];
  const heading: Shape = { is: 'text', text: fill(w.virtualIps, { name: code(name) }), tone: 'quiet' };
  return shown.length > 0 ? [{ is: 'row', shapes: [heading, ...shapes, ...more] }] : [];
}
