import type { Container } from '../../emulator/engine/containers/container.ts';
import type { Cluster, Machine } from '../cluster.ts';

export interface RunningTask {
  readonly machine: Machine;
  readonly container: Container;
}

/** The containers of a service that really run, whatever the managers believe. Oldest first. */
export const tasksOf = (service: string, { machines }: Cluster): RunningTask[] =>
  [...machines.values()]
    .filter(({ host }) => host.powered)
    .flatMap((machine) =>
      machine.engine.daemon.containers.all.flatMap((container) =>
        container.running && container.task?.serviceName === service ? { machine, container } : [],
      ),
    )
    .sort((a, b) => a.container.created - b.container.created);
