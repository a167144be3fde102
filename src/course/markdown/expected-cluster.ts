import type { Place } from '../../blocks/choose-host.ts';
import type { BlockHost, ClusterView } from '../../blocks/cluster-view.ts';
import { createsSwarm, joinsSwarm, leavesSwarm, loginTarget } from '../../blocks/commands.ts';
import { isManagerName } from '../../blocks/host-names.ts';
import { leavingHosts } from '../../blocks/missing-swarm.ts';
import type { Topology } from '../../lab/index.ts';
import { leadingDocker } from '../../shell/invocations.ts';

/** The placeholders that a lesson's page replaces with its lab's tokens. */
const tokens = { workerToken: '{worker-token}', managerToken: '{manager-token}' };

/** The roles that the hosts will have, and the shell that the reader will be in, after a page's commands so far. */
export class ExpectedCluster {
  /** Where `ssh` or `docker exec` has led; undefined in a host's own terminal. */
  place: Place | undefined;
  hadSwarm = false;
  readonly left = new Set<string>();
  /** Has an entry once a service has been created without a name. Only the reader will see what Docker calls it. */
  readonly #services: Record<string, { name: string }> = {};
  readonly #hosts: Record<string, BlockHost> = {};

  constructor({ hosts, swarm = [], managers = swarm.filter(isManagerName) }: Topology) {
    for (const { name, address } of hosts) {
      this.#hosts[name] = {
        name,
        address,
        powered: true,
        engine: 'running',
        swarm: { state: 'inactive', manager: false },
      };
      if (swarm.includes(name))
        this.#setRole(name, name === swarm[0] || managers.includes(name) ? 'manager' : 'worker');
    }
  }

  get view(): ClusterView {
    const hasSwarm = Object.values(this.#hosts).some(({ swarm }) => swarm.manager);
    return {
      hosts: this.#hosts,
      containers: {},
      swarm: hasSwarm ? { ...tokens, services: this.#services } : undefined,
    };
  }

  /** The host that a command reaches through `ssh`. */
  loginHost(command: string): string | undefined {
    const target = loginTarget(command);
    return Object.values(this.#hosts).find(({ name, address }) => name === target || address === target)?.name;
  }

  enter(host: string, isInContainer: boolean): void {
    this.place = { tab: host, host, isInContainer, enteredBy: 0 };
  }

  /** Notes what a command does to the roles, if it works. */
  follow(command: string, on: string): void {
    const host = this.loginHost(command) ?? on;
    const { name: change = '', operands = [], has } = leadingDocker(command) ?? {};
    if (change === 'service create' && !has?.('--name')) this.#services['unnamed'] = { name: '<SERVICE>' };
    if (createsSwarm(command)) this.#setRole(host, 'manager');
    else if (joinsSwarm(command)) this.#setRole(host, command.includes(tokens.managerToken) ? 'manager' : 'worker');
    else if (leavesSwarm(command)) this.#setRole(host, undefined);
    for (const name of leavingHosts(command, on, this.view)) this.left.add(name);
    for (const node of /^node (?:promote|demote)$/.test(change) ? operands : [])
      this.#setRole(node, change === 'node promote' ? 'manager' : 'worker');
  }

  #setRole(name: string, role: 'manager' | 'worker' | undefined): void {
    if (!Object.hasOwn(this.#hosts, name)) return;
    this.hadSwarm ||= role !== undefined;
    this.#hosts[name] = {
      ...this.#hosts[name]!,
      swarm: { state: role ? 'active' : 'inactive', manager: role === 'manager' },
    };
  }
}
