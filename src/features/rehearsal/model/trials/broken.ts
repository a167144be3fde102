import { second } from '../../../../emulator/sim/index.ts';
import type { ServiceView, View } from '../../../../lab/index.ts';
import { unmetBy } from '../diagnosis.ts';
import { lastUpdateOf, readyContainers, servicesOf, tasksByService } from '../stack-view.ts';
import { limit, longest, type StackLab } from '../stack-lab.ts';
import type { BrokenRelease } from '../types.ts';

/*
 * Updates the services of a stack to an image that does not work: one that ends at once, and one that runs without ever
 * answering. Both are made of busybox.
 */

const programs = { exits: 'false', silent: 'sleep 1000000' } as const;

type Kind = BrokenRelease['kind'];

/** The IDs of the services whose containers have a health check, be it from the file or from their image. */
const checkedServices = ({ containers, swarm }: View): Set<string | undefined> =>
  new Set(
    Object.values(containers)
      .filter(({ health }) => health !== undefined)
      .map(({ taskId = '' }) => swarm?.tasks[taskId]?.serviceId),
  );

/** The update of a service to a broken image, as one would type it. */
function update(service: ServiceView, kind: Kind, isChecked: boolean): string {
  const isFromFile = service.spec.TaskTemplate.ContainerSpec?.Healthcheck !== undefined;
  // The image's own check would be lost with the image.
  const check = kind === 'silent' && !isFromFile && isChecked ? ` --health-cmd 'exit 1'` : '';
  return `docker service update -d --image busybox --entrypoint '${programs[kind]}' --args '' --user 0${check} ${service.name}`;
}

const outcomes: Readonly<Record<string, BrokenRelease['outcome']>> = {
  paused: 'stopped',
  rollback_completed: 'rolled back',
  rollback_paused: 'stopped',
  completed: 'unnoticed',
};

/** What an update of all services to a broken image leads to. */
export async function releaseBroken(stackLab: StackLab, kind: Kind): Promise<BrokenRelease[]> {
  const { lab, name } = stackLab;
  const services = [...servicesOf(lab.view(), name)].filter(([, { mode }]) => !mode.endsWith('job'));
  const before = readyContainers(lab.view());
  const checked = checkedServices(lab.view());
  await stackLab.run('docker pull -q busybox');
  const began = lab.now;
  for (const [, service] of services) await stackLab.run(update(service, kind, checked.has(service.id)));
  const isOver = (view: View): boolean =>
    services.every(([, { id }]) => (view.swarm?.services[id]?.update?.state ?? '') in outcomes) ||
    lab.now - Math.max(began, lastUpdateOf(view, name)) >= limit;
  while (lab.now - began < longest && !isOver(lab.view())) await stackLab.pass(2 * second);
  await stackLab.pass(10 * second);
  const working = readyContainers(lab.view(), ({ image }) => !image.startsWith('busybox'));
  const states = servicesOf(lab.view(), name);
  const tasksOf = tasksByService(lab.view());
  return services.map(([service, { id }]) => ({
    service,
    kind,
    outcome: outcomes[states.get(service)?.update?.state ?? ''] ?? 'endless',
    unmet: tasksOf(id)
      .map((task) => unmetBy(lab, task))
      .find(Boolean),
    left: working.get(id) ?? 0,
    before: before.get(id) ?? 0,
    at: lab.now,
  }));
}
