import type { ServiceView, View } from '../../src/lab/index.ts';
import type { Action, Step } from '../../src/lessons/index.ts';

/* Ways to get rid of whatever is broken, instead of repairing it. */

type Removal = readonly [change: string, actions: readonly Action[]];

function ofService({ name, spec }: ServiceView): Removal[] {
  const { ContainerSpec, Placement } = spec.TaskTemplate;
  const constraints = (Placement?.Constraints ?? []).map((each) => `--constraint-rm '${each}'`);
  const updates = [
    '--replicas 0',
    `--image ${ContainerSpec?.Image?.startsWith('nginx') ? 'httpd' : 'nginx'}`,
    constraints.join(' '),
    ContainerSpec?.Healthcheck ? '--no-healthcheck' : '',
    (ContainerSpec?.Mounts ?? []).map(({ Target }) => `--mount-rm ${Target}`).join(' '),
    (spec.EndpointSpec?.Ports ?? []).map(({ TargetPort }) => `--publish-rm ${TargetPort}`).join(' '),
  ];
  return [
    `docker service rm ${name}`,
    ...updates.filter(Boolean).map((flags) => `docker service update -d ${flags} ${name}`),
  ].map((line) => [line, [line]]);
}

const ofHost = (host: string): Removal[] => [
  [`${host} switched off`, [{ type: 'power', host, on: false }]],
  [`${host} drained`, [`docker node update --availability drain ${host}`]],
  [`${host} removed`, [{ host, line: 'docker swarm leave --force' }, `sleep 20; docker node rm --force ${host}`]],
];

/** For each host but the first, and each service that the step's checks name. */
export function removalsIn({ hosts, swarm }: View, { checks }: Step): Removal[] {
  const named = new Set(checks.flatMap(({ name }) => name.split(/[^\w-]+/)));
  const members = Object.values(hosts).filter((host, i) => i > 0 && host.swarm.nodeId !== '');
  return [
    ...Object.values(swarm?.services ?? {}).flatMap((service) => (named.has(service.name) ? ofService(service) : [])),
    ...members.flatMap(({ name }) => ofHost(name)),
  ];
}
