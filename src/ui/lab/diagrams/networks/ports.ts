import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { Shape } from '../../map/model/picture.ts';
import { publishedPorts } from '../../map/model/published-ports.ts';
import { isStandalone } from '../../map/model/workloads.ts';
import { isBlocked, isDenied, type Emphasis, type NetworkScene } from './emphasis.ts';

/** The tier of the hosts' ports. No network's name has a space. */
export const portsTier = 'the ports';

export const portName = (number: number, protocol = 'tcp'): string =>
  protocol === 'tcp' ? `:${number}` : `:${number}/${protocol}`;

export const portAnchor = (host: string, name: string): string => `${host} ${name}`;

/** The ports that are open on a host. A chosen service's ports, and one that was dialed, also show where they're closed. */
export function portsOn({ name: host, workloads }: HostRow, dialed: Emphasis['dialed'], scene: NetworkScene): Shape[] {
  const { view, details, chosen, w } = scene;
  const ports = new Map<string, { wording: string; isChosen: boolean; isOpen: boolean }>();
  const add = (name: string, wording: string, isChosen: boolean, isOpen = true): void => {
    const known = ports.get(name);
    if (!known?.isOpen && known?.wording !== w.ports.dropped) ports.set(name, { wording, isChosen, isOpen });
  };
  const denied: number[] = [];
  for (const { service, mode, number, protocol, at, isServed } of publishedPorts(view)) {
    const isChosen = chosen.some((topic) => topic.is === 'ports' && topic.service.id === service.id);
    const open = isServed ? at.filter((each) => each.host.name === host) : [];
    for (const each of open) {
      const name = portName(each.number, protocol);
      if (isChosen && isDenied(host, each.number, scene)) denied.push(each.number);
      if (isBlocked(host, each.number, scene)) ports.set(name, { wording: w.ports.dropped, isChosen, isOpen: false });
      else add(name, isChosen ? w.ports[mode] : '{port}', isChosen);
    }
    if (number && isChosen) add(portName(number, protocol), w.ports.closed, true, false);
  }
  for (const { id } of workloads.filter(isStandalone))
    for (const { published, protocol } of details?.containers[id]?.ports ?? [])
      add(portName(published, protocol), '{port}', chosen.length === 0);
  const own = dialed?.host === host ? portName(dialed.port) : undefined;
  if (own && dialed!.isBlocked && !isBlocked(host, dialed!.port, scene))
    ports.set(own, { wording: w.ports.blocked, isChosen: true, isOpen: false });
  else if (own) add(own, '{port}', true, dialed!.tone !== 'bad');
  const tags = [...ports].map(([name, { wording, isChosen, isOpen }]): Shape => ({
    is: 'tag',
    id: portAnchor(host, name),
    icon: isOpen ? 'port' : wording === w.ports.dropped || wording === w.ports.blocked ? 'shield' : 'cross',
    text: code(name),
    note: wording === w.ports.dropped ? 'DOCKER-USER' : wording === w.ports.host ? 'mode=host' : undefined,
    label: wording === '{port}' ? undefined : fill(wording, { port: code(name) }),
    tone: name === own ? dialed!.tone : isChosen && isOpen && !dialed ? 'accent' : undefined,
    isDashed: !isOpen,
    isDimmed: !isChosen && name !== own,
    isOptional: !isChosen && name !== portName(dialed?.port ?? view.visitors?.port ?? 0),
  }));
  const rules = denied.map((port): Shape => {
    const isTried = portName(port) === own || isBlocked(host, port, scene);
    return {
      is: 'tag',
      icon: 'shield',
      text: `deny ${port}`,
      label: fill(isTried ? w.ports.bypassed : w.ports.denied, { port }),
      isDashed: isTried,
      isDimmed: isTried,
    };
  });
  return [...rules, ...tags];
}
