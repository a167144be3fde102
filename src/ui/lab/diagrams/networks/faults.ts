import { overlayPorts } from '../../../../lab/rules/overlay-ports.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { Shape } from '../../map/model/picture.ts';
import { publishedPorts } from '../../map/model/published-ports.ts';
import { attachmentsOf } from '../focus.ts';
import { isAboutNetworks, isBlocked, isDenied, type NetworkScene } from './emphasis.ts';

/* What is wrong with an overlay or a port, before any request runs into it. */

const blockedOn = (host: string, scene: NetworkScene) =>
  (['packets', 'names'] as const).filter((use) => isAboutNetworks(scene) && isDenied(host, overlayPorts[use], scene));

export const blocksOn = (host: string, scene: NetworkScene): Shape[] =>
  blockedOn(host, scene).map((use) => {
    const port = `${overlayPorts[use]}${use === 'packets' ? '/udp' : ''}`;
    return {
      is: 'tag',
      icon: 'shield',
      tone: 'bad',
      text: `deny ${port}`,
      label: fill(scene.w.endings.firewall.note, { port }),
    };
  });

/** The running services that have another service's name as an alias, with that name. */
export function impostorsOf({ chosen, details }: NetworkScene): { service: string; name: string }[] {
  return (details ? chosen : []).flatMap((topic) =>
    topic.is !== 'network' || !topic.overlay
      ? []
      : topic.services.flatMap((service) => {
          const own = attachmentsOf(service).find(
            ({ Target }) => Target === topic.overlay!.id || Target === topic.name,
          );
          const taken = topic.services.find((other) => other !== service && own?.Aliases?.includes(other.name));
          return taken && service.running > 0 ? { service: service.name, name: taken.name } : [];
        }),
  );
}

/** Where a published port is closed by `DOCKER-USER`, if it is on this host. */
export function aboutBlock(host: string, port: number, scene: NetworkScene): string | undefined {
  if (!isBlocked(host, port, scene)) return undefined;
  const n = publishedPorts(scene.view)
    .flatMap(({ at }) => at)
    .filter((each) => each.number === port && !isBlocked(each.host.name, port, scene)).length;
  return fill(n > 0 ? scene.w.says.dropped : scene.w.says.droppedEverywhere, { host: code(host), port, n });
}

export function aboutFaults(scene: NetworkScene): string | undefined {
  const { says } = scene.w;
  for (const { name } of scene.hosts) {
    const [use] = blockedOn(name, scene);
    if (use) return fill(says.blocks[use], { host: code(name) });
  }
  const [impostor] = impostorsOf(scene);
  return impostor && fill(says.sharedName, { service: code(impostor.service), name: code(impostor.name) });
}
