import type { NodeView, SwarmNetworkView, SwarmView, View } from '../../lab/index.ts';
import { shellWord } from '../../shell/shell-word.ts';
import { mountsOf } from '../lab/diagrams/data/owners.ts';

export const prepareScriptName = 'prepare-swarm.sh';

const command = (...words: string[]): string => words.map(shellWord).join(' ');

export const isByHand = ({ labels }: { labels: Readonly<Record<string, string>> }): boolean =>
  !Object.hasOwn(labels, 'com.docker.stack.namespace');

function formSwarm(nodes: readonly NodeView[], { name, address }: View['hosts'][string]): string[] {
  const join = ({ hostname, role }: NodeView): string =>
    `  ${command('ssh', hostname)} docker swarm join --token "$(docker swarm join-token -q ${role})" ${address}:2377`;
  return [
    'if ! docker node ls >/dev/null 2>&1; then',
    `  docker swarm init --advertise-addr ${address}`,
    ...nodes.filter(({ hostname }) => hostname !== name).map(join),
    'fi',
  ];
}

function nodeSettings({ hostname, labels, availability, role }: NodeView): string[] {
  const options = Object.entries(labels).map(([key, value]) => `--label-add ${shellWord(`${key}=${value}`)}`);
  options.push(`--role ${role}`);
  if (availability !== 'active') options.push(`--availability ${availability}`);
  return [`docker node update ${options.join(' ')} ${shellWord(hostname)}`];
}

/** The next project may begin with these hosts in its swarm, where they must get neither a vote nor a task. */
function leftOut({ hosts }: View, { nodes }: SwarmView): string[] {
  return Object.keys(hosts)
    .filter((host) => !Object.values(nodes).some(({ hostname }) => hostname === host))
    .map((host) => `docker node update --role worker --availability drain ${shellWord(host)} 2>/dev/null || true`);
}

function createNetwork({ name, driver, attachable, internal, createdWith }: SwarmNetworkView): string[] {
  if (driver !== 'overlay' || !createdWith) return [];
  const options = Object.entries(createdWith.options).map(([key, value]) => `--opt ${shellWord(`${key}=${value}`)}`);
  if (createdWith.subnet) options.push(`--subnet ${createdWith.subnet}`);
  if (attachable) options.push('--attachable');
  if (internal) options.push('--internal');
  return [['docker network create -d overlay', ...options, shellWord(name)].join(' ')];
}

function objects({ networks, configs, secrets }: SwarmView): string[] {
  const ownSecrets = Object.values(secrets).filter(isByHand);
  return [
    ...Object.values(networks).flatMap(createNetwork),
    ...Object.values(configs)
      .filter(isByHand)
      .map(({ name, data }) => `echo ${data} | base64 -d | docker config create ${shellWord(name)} -`),
    ...(ownSecrets.length > 0
      ? ["# A secret can't be read back, so these get a new value.", 'value=$(openssl rand -hex 16)']
      : []),
    ...ownSecrets.map(({ name }) => `printf %s "$value" | docker secret create ${shellWord(name)} -`),
  ];
}

/** Swarm rejects a task if the source of a bind mount doesn't exist. */
function bindSources({ tasks, services, nodes }: SwarmView): string[] {
  const ready = Object.values(nodes).filter(({ state }) => state === 'ready');
  const lines = Object.values(services).flatMap((service) => {
    const own = Object.values(tasks).filter((task) => task.serviceId === service.id && task.desiredState === 'running');
    const homes = ready.filter(({ id }) => own.some(({ nodeId }) => nodeId === id));
    // A service that has no node yet may get any.
    const hosts = (homes.length > 0 ? homes : ready).map(({ hostname }) => hostname);
    return mountsOf(service)
      .flatMap(({ Type, Source = '' }) => (Type === 'bind' && !Source.endsWith('docker.sock') ? shellWord(Source) : []))
      .flatMap((path) => hosts.map((host) => command('ssh', host, `test -e ${path} || mkdir -p ${path}`)));
  });
  return [...new Set(lines)];
}

/**
 * A script for the first host, which gives new hosts whatever a stack file may rely on in this lab, but doesn't describe.
 * @param scripts the paths of files that have to be executable
 */
export function prepareScript(view: View, swarm: SwarmView, scripts: readonly string[] = []): string {
  const nodes = Object.values(swarm.nodes)
    .filter(({ state }) => state === 'ready')
    .sort((a, b) => a.createdAt - b.createdAt);
  const parts = [
    [
      '# Prepares new hosts for your stack, as you have set up yours by hand.',
      "# Swarmbox writes this file anew for each project and download, so don't edit it in the lab.",
    ],
    formSwarm(nodes, Object.values(view.hosts)[0]!),
    [...nodes.flatMap(nodeSettings), ...leftOut(view, swarm)],
    objects(swarm),
    bindSources(swarm),
    scripts.map((path) => `chmod +x ${shellWord(path)}`),
  ];
  return `${parts.flatMap((lines) => (lines.length > 0 ? lines.join('\n') : [])).join('\n\n')}\n`;
}
