import { second, type Micros } from '../../../emulator/sim/index.ts';
import type { Lab } from '../../../lab/index.ts';
import { whyGone } from './diagnosis.ts';
import { servicesOf } from './stack-view.ts';
import { visitEvery, type StackLab } from './stack-lab.ts';
import type { Availability } from './types.ts';
import { PortProbes } from './port-probes.ts';
import { Watch } from './watch.ts';

/** Published ports of a stack's services that HTTP requests can reach. */
export const portsOf = (lab: Lab, stack: string): Map<string, number[]> =>
  new Map(
    [...servicesOf(lab.view(), stack)].map(([name, { ports }]) => [
      name,
      ports.flatMap(({ Protocol = 'tcp', PublishedPort = 0 }) =>
        Protocol === 'tcp' && PublishedPort > 0 ? [PublishedPort] : [],
      ),
    ]),
  );

/** How long requests may still take after the last one was sent. */
const grace: Micros = 6 * second;
/** How long a port is visited in every round after the containers behind it have changed. */
const afterChange: Micros = 3 * second;

/**
 * Watches the services of a stack, and visits its ports, while something happens.
 *
 * @param ports those that are visited
 * @param during lets time pass and calls `ask` at each `visitEvery`. `isFailing` tells whether requests to a service
 *   have just been lost
 */
export async function follow<T>(
  stackLab: StackLab,
  ports: readonly number[],
  during: (ask: () => void, isFailing: (service: string) => boolean) => Promise<T>,
): Promise<{ readonly result: T; readonly availability: readonly Availability[] }> {
  const { lab, name } = stackLab;
  const services = servicesOf(lab.view(), name);
  const published = portsOf(lab, name);
  const watch = new Watch(lab);
  const visitors = new PortProbes(lab, ports);
  const owners = new Map([...published].flatMap(([service, own]) => own.map((port) => [port, `${name}_${service}`])));
  const isChanging = (port: number): boolean => lab.now - watch.changedAt(owners.get(port) ?? '') < afterChange;
  const result = await during(
    () => visitors.ask(isChanging),
    (service) => published.get(service)?.some((port) => visitors.isFailing(port)) ?? false,
  );
  const readiness = watch.end();
  await stackLab.pass(grace);
  const visited = visitors.end();
  const remaining = servicesOf(lab.view(), name);
  const kept = portsOf(lab, name);
  // A swarm without a leader may show no services at all.
  const isPruned = (service: string): boolean => remaining.size > 0 && !remaining.has(service);
  const availability = [...services].flatMap(([service, { id, mode }]): Availability[] => {
    const ready = readiness.get(id);
    // The tasks of jobs end by themselves, and those of pruned services are meant to.
    if (!ready || mode.endsWith('job') || isPruned(service)) return [];
    // Requests to a port that the service no longer publishes are meant to fail.
    const own = (published.get(service) ?? []).filter((port) => kept.get(service)?.includes(port) ?? true);
    const firstLost = visitors.firstLost(own);
    const { gone, ...numbers } = ready;
    return [
      {
        service,
        ...numbers,
        ...whyGone(lab, gone),
        ports: visited.filter(({ port }) => own.includes(port)),
        ...(firstLost === undefined ? {} : { firstLost }),
      },
    ];
  });
  return { result, availability };
}

interface TriedPorts {
  readonly answering: number[];
  readonly silent: number[];
  readonly statuses: ReadonlyMap<number, number>;
}

/** Tries each published port a few times. */
export async function answeringPorts(stackLab: StackLab): Promise<TriedPorts> {
  const ports = [...portsOf(stackLab.lab, stackLab.name).values()].flat();
  const visitors = new PortProbes(stackLab.lab, ports);
  for (let i = 0; i < 6; i++) {
    visitors.ask();
    await stackLab.pass(visitEvery);
  }
  await stackLab.pass(grace);
  const visited = visitors.end();
  const answering = visited.flatMap(({ port, asked, lost }) => (lost < asked ? [port] : []));
  const silent = ports.filter((port) => !answering.includes(port));
  return { answering, silent, statuses: visitors.statuses() };
}
