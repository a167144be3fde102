import * as fc from 'fast-check';
import { scenario, type Operation, type Scenario, type ServicePlan } from '../swarm/operations.ts';
import { createFlags, fewer, imageFlags, modeOf, updateFlags } from './service-flags.ts';
import { probes } from './state.ts';

/* Turns the swarm fuzzer's scenarios into scenarios for the recorder. */

const mostHosts = 3;
/** Seconds after each operation, which spread the load on the recording machine. */
const pause = 2;
/** Seconds for the swarm to settle while faults last, and after they have ended. */
const settling = { withFaults: 40, atEnd: 60 };

/** The fuzzer's scenario with this number, from those that fit on the recorder's hosts and start with a service. */
export async function randomScenario(number: number): Promise<Scenario> {
  const suitable = scenario(14, 20).filter(({ shape: { managers, workers, spares }, operations }) => {
    const hosts = managers + workers + spares;
    return hosts > 1 && hosts <= mostHosts && operations[0]?.do === 'create';
  });
  return (await fc.sample(fc.noBias(suitable), { seed: number, numRuns: 1 }))[0]!;
}

/** The text of a recorder scenario that performs the operations, ends all faults, and prints the settled state. */
export function translate({ shape, operations }: Scenario, title: string): string {
  const script = new Script(shape, title);
  for (const operation of operations) {
    const { length } = script.lines;
    perform(script, operation);
    if (script.lines.length > length && operation.do !== 'wait') script.lines.push(`~ ${pause}`);
  }
  if (script.repairs().length > 0) script.observe(settling.withFaults);
  for (const repair of script.repairs()) perform(script, repair);
  script.observe(settling.atEnd);
  return `${script.lines.join('\n')}\n`;
}

interface Host {
  readonly name: string;
  readonly address: string;
  role: 'manager' | 'worker' | undefined;
  powered: boolean;
  running: boolean;
}

const pick = <T>(from: readonly T[], index: number): T | undefined => from[index % Math.max(1, from.length)];
const isUp = ({ powered, running }: Host): boolean => powered && running;

/**
 * A scenario that is being written, and a guess at the swarm's state that assumes that commands succeed. The guess only
 * chooses the targets of commands. Where it is wrong, a command fails, and its error is compared.
 */
class Script {
  readonly lines: string[];
  readonly hosts: Host[];
  /** The hosts that `docker node ls` lists. */
  readonly nodes: Set<Host>;
  readonly services = new Map<string, ServicePlan['spec']>();
  readonly networks = new Set<string>();
  readonly cuts = new Set<string>();
  #current: Host | undefined;

  constructor({ managers, workers, spares }: Scenario['shape'], title: string) {
    const roles = [
      ...Array<Host['role']>(managers).fill('manager'),
      ...Array<Host['role']>(workers).fill('worker'),
      ...Array<Host['role']>(spares).fill(undefined),
    ];
    this.hosts = roles.map((role, i) => ({
      name: `${role ?? 'spare'}${i + 1}`,
      address: `192.168.99.${101 + i}`,
      role,
      powered: true,
      running: true,
    }));
    this.nodes = new Set(this.hosts.filter(({ role }) => role));
    this.lines = [
      `# title: ${title}`,
      `# nodes: ${this.hosts.map(({ name, address }) => `${name}=${address}`).join(' ')}`,
      '# timeout: 60',
      `! swarm ${[...this.nodes].map(({ name }) => name).join(' ')}`,
      "! capture MEMORY docker info --format '{{.MemTotal}}'",
      '! capture WORKER docker swarm join-token -q worker',
      '! capture MANAGER docker swarm join-token -q manager',
    ];
  }

  get managers(): Host[] {
    return this.hosts.filter((host) => host.role === 'manager' && isUp(host));
  }

  /** Whether the swarm would have no manager without this host. Nothing could be compared after that. */
  needs(host: Host): boolean {
    return this.hosts.every((other) => other === host || other.role !== 'manager');
  }

  run(host: Host, command: string): void {
    if (host !== this.#current) this.lines.push(`@${host.name}`);
    this.#current = host;
    this.lines.push(`$ ${command}`);
  }

  /** Runs a command on one of the managers. Returns false if none is running. */
  ask(via: number, command: string): boolean {
    const manager = pick(this.managers, via);
    if (manager) this.run(manager, command);
    return manager !== undefined;
  }

  service(which: number): string | undefined {
    return pick([...this.services.keys()], which);
  }

  network(which: number | undefined): string | undefined {
    return which === undefined ? undefined : pick([...this.networks], which);
  }

  /** The operations that end all faults. */
  repairs(): Operation[] {
    return [
      ...[...this.cuts].map((): Operation => ({ do: 'link', a: 0, b: 0, cut: false })),
      ...this.hosts.flatMap((host): Operation[] => {
        if (!host.powered) return [{ do: 'power', machine: 0, on: true }];
        return host.running ? [] : [{ do: 'daemon', machine: 0, running: true }];
      }),
    ];
  }

  observe(after: number): void {
    this.lines.push(`~ ${after}`);
    for (const host of this.hosts.filter(isUp)) this.run(host, probes.host);
    this.ask(0, probes.swarm);
  }
}

type Handlers = { [K in Operation['do']]: (script: Script, operation: Operation & { do: K }) => void };

function updateService(script: Script, { which, via }: { which: number; via: number }, flags: string): void {
  const name = script.service(which);
  if (name) script.ask(via, `docker service update -d ${flags} ${name}`);
}

function updateNode(script: Script, { node, via }: { node: number; via: number }, flags: string): void {
  const host = pick([...script.nodes], node);
  if (host) script.ask(via, `docker node update ${flags} ${host.name}`);
}

/** The commands that end a container with the fuzzer's exit codes. */
const killers: Readonly<Record<number, string>> = { 0: 'stop -t 1', 1: 'rm -f', 137: 'kill' };

/* Unlike in the fuzzer, an operation picks its target among those that it would change, so that few are wasted. */
const handlers: Handlers = {
  create(script, { name: number, plan: { spec, network }, via }) {
    const name = `service${number}`;
    const sent = script.ask(
      via,
      `docker service create -d --name ${name} ${createFlags(spec, script.network(network))}`,
    );
    if (sent && !script.services.has(name)) script.services.set(name, spec);
  },
  update(script, operation) {
    const name = script.service(operation.which);
    if (!name) return;
    const [before, { spec, network }] = [script.services.get(name)!, operation.plan];
    updateService(script, operation, updateFlags(before, spec, script.network(network)));
    script.services.set(name, { ...spec, Mode: before.Mode });
  },
  image: (script, operation) => updateService(script, operation, imageFlags(operation.image)),
  scale(script, { which, to, via }) {
    const scalable = [...script.services].filter(([, spec]) => modeOf(spec).startsWith('replicated'));
    const name = pick(scalable, which)?.[0] ?? script.service(which);
    if (name) script.ask(via, `docker service scale -d ${name}=${fewer(to)}`);
  },
  force: (script, operation) => updateService(script, operation, '--force'),
  rollback: (script, operation) => updateService(script, operation, '--rollback'),
  remove(script, { which, via }) {
    const name = script.service(which);
    if (name && script.ask(via, `docker service rm ${name}`)) script.services.delete(name);
  },
  availability: (script, operation) => updateNode(script, operation, `--availability ${operation.value}`),
  label: (script, operation) =>
    updateNode(script, operation, operation.value === '' ? '--label-rm zone' : `--label-add zone=${operation.value}`),
  role(script, { node, value, via }) {
    const others = [...script.nodes].filter(({ role }) => role !== value);
    const host = pick(others, node);
    if (!host || !script.ask(via, `docker node update --role ${value} ${host.name}`)) return;
    if (host.role && !script.needs(host)) host.role = value;
  },
  removeNode(script, { node, force, via }) {
    const host = pick([...script.nodes], node);
    if (!host || !script.ask(via, `docker node rm ${force ? '--force ' : ''}${host.name}`)) return;
    if (host.role !== 'manager' && (force || !host.role)) script.nodes.delete(host);
  },
  join(script, { machine, role, via }) {
    const outsiders = script.hosts.filter((host) => !host.role && isUp(host));
    const [host, manager] = [pick(outsiders, machine), pick(script.managers, via)];
    if (!host || !manager) return;
    script.run(host, `docker swarm join --token $${role.toUpperCase()} ${manager.address}:2377`);
    host.role = role;
    script.nodes.add(host);
  },
  leave(script, { machine }) {
    const members = script.hosts.filter((host) => host.role && isUp(host) && !script.needs(host));
    const host = pick(members, machine);
    if (!host) return;
    script.run(host, 'docker swarm leave --force');
    host.role = undefined;
  },
  network(script, { name, via }) {
    if (script.ask(via, `docker network create -d overlay net${name}`)) script.networks.add(`net${name}`);
  },
  removeNetwork(script, { which, via }) {
    const name = script.network(which);
    if (name && script.ask(via, `docker network rm ${name}`)) script.networks.delete(name);
  },
  power(script, { machine, on }) {
    const others = script.hosts.filter(({ powered }) => powered !== on);
    const host = pick(others, machine);
    if (!host) return;
    script.lines.push(`! ${on ? 'powerup' : 'powerdown'} ${host.name}`);
    host.powered = host.running = on;
  },
  daemon(script, { machine, running }) {
    const others = script.hosts.filter((host) => host.powered && host.running !== running);
    const host = pick(others, machine);
    if (!host) return;
    script.lines.push(`! ${running ? 'start' : 'stop'} ${host.name}`);
    host.running = running;
  },
  link(script, { a, b, cut }) {
    const links = script.hosts.flatMap((one, i) => script.hosts.slice(i + 1).map(({ name }) => `${one.name} ${name}`));
    const others = links.filter((link) => script.cuts.has(link) !== cut);
    const link = pick(others, a + b);
    if (!link) return;
    script.lines.push(`! ${cut ? 'cut' : 'mend'} ${link}`);
    if (cut) script.cuts.add(link);
    else script.cuts.delete(link);
  },
  kill(script, { which, code }) {
    const members = script.hosts.filter((host) => host.role && isUp(host));
    const [host, name] = [pick(members, which), script.service(Math.floor(which / mostHosts))];
    if (!host || !name) return;
    // Whether the host has a container at this moment is chance, so only the consequences are compared.
    script.run(host, `docker ${killers[code]!} $(docker ps -q -f name=${name} | head -n 1) > /dev/null 2>&1; true`);
  },
  wait: (script, { milliseconds }) => script.lines.push(`~ ${milliseconds / 1000}`),
};

function perform<K extends Operation['do']>(script: Script, operation: Operation & { do: K }): void {
  handlers[operation.do](script, operation);
}
