import type { View } from '../../../../lab/index.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { Picture } from '../../map/model/picture.ts';
import type { Scene } from '../diagram.ts';
import { partiesOn, partyList } from '../parties.ts';
import type { NetworkTopic, Topic } from './topics.ts';
import type { Words } from './words.ts';

const mostVirtual = 3;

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
  const allLines = (hosts.length > 3 ? 4 : 6) - (shown.length - 1) - (view.visitors ? 1 : 0);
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
  const virtual = chosen.services.flatMap(({ name, virtualIps }) => {
    const address = virtualIps[chosen.network.id]?.split('/')[0];
    return address ? `${code(name)} ${address}` : [];
  });
  const list =
    virtual.slice(-mostVirtual).join(', ') + (virtual.length > mostVirtual ? ` +${virtual.length - mostVirtual}` : '');
  return {
    below: virtual.length > 0 ? [{ is: 'text', text: fill(w.virtualIps, { ...facts, list }), tone: 'quiet' }] : [],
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
