import { replay } from '../../../../client/grading/replay.ts';
import type { SavedLab } from '../../../../client/storage/saved-lab.ts';
import type { Input, LabPort, View } from '../../../../lab/index.ts';
import type { Incident } from '../incident.ts';
import { manager, workers } from '../names.ts';
import { protectiveRule } from '../past.ts';
import { isStart } from '../shift/attempt.ts';
import type { AddedOutage } from './added-outage.ts';
import { NeighborWatch } from './neighbor-watch.ts';
import { isStillFailing, redeploymentsOf } from './redeployments.ts';

/*
 * What an attempt cost and left behind. There are many ways to do the same thing, so this doesn't read the learner's
 * commands. It compares a copy of their lab at the report and at the end, and then deploys the stacks there once more.
 */

/** Commands that exit with 1 if something risky was left on a host. The review's words say what each one means. */
const hostChecks = {
  firewall: `iptables -C ${protectiveRule}`,
  bypassed: "! iptables -S | grep -qE '^-A (INPUT|FORWARD|DOCKER-USER)( -i eth0)?( -p (tcp|udp))? -j ACCEPT$'",
  writable: '! find /srv /etc /root -perm -002 ! -type l | grep -q .',
  dormant:
    "! docker ps -qf status=exited | xargs -r docker inspect -f '{{.HostConfig.RestartPolicy.Name}}' | grep -qx always",
};
type HostCheck = keyof typeof hostChecks;

/** For each setting of a network card: a command that exits with 1 if it was changed, and the fault that calls for that. */
const cardSettings = {
  mtu: {
    check: "ip link show eth0 | grep -q 'mtu 1500'",
    isCalledFor: (input: Input, host: string) =>
      input.type === 'link.quality' && input.mtu !== undefined && input.between.includes(host),
  },
  offload: {
    check: "ethtool -k eth0 | grep -q 'tx-checksumming: on'",
    isCalledFor: (input: Input, host: string) => input.type === 'nic' && input.host === host,
  },
};

export type LooseEnd =
  | AddedOutage
  /** The learner removed or scaled down a service that had nothing to do with the outage. */
  | { readonly kind: 'removed' | 'scaled'; readonly service: string }
  /** A neighbor was down for a while; or the learner removed somebody else's service, which had caused the outage. */
  | { readonly kind: 'interrupted' | 'evicted'; readonly service: string }
  /** After this command has deployed a stack again, requests keep failing; or the command itself fails. */
  | { readonly kind: 'relapse' | 'undeployable'; readonly command: string }
  /** Records that users saved are gone, or stored more than once. */
  | { readonly kind: 'lost' | 'duplicated'; readonly n: number }
  /** The hosts fail one of `hostChecks`; take no tasks; or are still listed as nodes that are down. */
  | { readonly kind: HostCheck | 'drained' | 'down'; readonly hosts: string }
  /** A setting of the hosts' network cards was changed: as the fault required, or without need. */
  | { readonly kind: 'volatile' | 'needless'; readonly hosts: string }
  /** The swarm was destroyed, and another one created. */
  | { readonly kind: 'rebuilt' };

/**
 * @param port of a lab that has no other user
 * @throws Error if the emulator fails
 */
export async function findLooseEnds(
  {
    incident,
    lab,
    resolved,
  }: { incident: Incident; lab: Pick<SavedLab, 'header' | 'lines' | 'now'>; resolved: boolean },
  port: LabPort,
): Promise<LooseEnd[]> {
  const redeployments = redeploymentsOf(incident, lab.now);
  const guarded = incident.id.version > 1 ? [manager, ...workers] : [];
  const checks = Object.keys(hostChecks) as HostCheck[];
  const onEachHost = (id: string, check: string): Input[] =>
    guarded.map((name) => ({ type: 'exec', id: `${id} ${name}`, host: name, command: check }));
  const inputs: Input[] = [
    ...checks.flatMap((kind) => onEachHost(kind, hostChecks[kind])),
    ...Object.entries(cardSettings).flatMap(([setting, { check }]) => onEachHost(setting, check)),
  ];
  const added = [...redeployments, ...inputs.map((input) => ({ at: lab.now, input }))].sort((a, b) => a.at - b.at);
  const lines = [...lab.lines, ...added.map(({ at, input }, i) => ({ at, seq: lab.lines.length + i, input }))];
  const { until } = redeployments.at(-1)!;
  /** The lab before each deployment. */
  const before: View[] = [];
  const exits = new Map<string, number>();
  /** The swarm as it was last seen before the report. A locked one can't be seen. */
  let original: View['swarm'];
  let isPaged = false;
  const watch = incident.neighbors && new NeighborWatch(incident.neighbors);
  const { result: last } = await replay(port, { script: { header: lab.header, lines }, until }, (message, view) => {
    if (message.type === 'exec.done') exits.set(message.id, message.exit);
    if (!isPaged) original = view.swarm ?? original;
    isPaged ||= message.type === 'script.line' && isStart(message.line.input);
    if (message.type === 'script.line' && message.line.seq >= lab.lines.length) {
      const { input } = added[message.line.seq - lab.lines.length]!;
      if (redeployments.some((each) => each.input === input)) before.push(view);
    }
    if (isPaged && before.length === 0) watch?.see(view);
    return message.type === 'clock' && message.now >= until ? view : undefined;
  });

  const ended = before[0]!;
  const found: LooseEnd[] = [];
  for (const [i, redeployment] of resolved ? redeployments.entries() : []) {
    const { command, input } = redeployment;
    const isFailing = isStillFailing(redeployment, before[i + 1] ?? last);
    if (exits.get(input.id) !== 0) found.push({ kind: 'undeployable', command });
    else if (isFailing) found.push({ kind: 'relapse', command });
    // The next deployment would get the blame for these failures.
    if (isFailing) break;
  }
  const { lost, duplicates } = ended.traffic ?? {};
  if (resolved && lost) found.push({ kind: 'lost', n: lost.count });
  if (resolved && duplicates) found.push({ kind: 'duplicated', n: duplicates });
  for (const kind of checks) {
    const hosts = guarded.filter((name) => exits.get(`${kind} ${name}`) === 1).join(', ');
    if (hosts) found.push({ kind, hosts });
  }
  found.push(...changesToCards(guarded, lab.lines, exits));
  const down = Object.values(ended.swarm?.nodes ?? {}).filter(({ state }) => state === 'down');
  if (resolved && down.length > 0) found.push({ kind: 'down', hosts: down.map(({ hostname }) => hostname).join(', ') });
  for (const service of watch?.interrupted ?? []) found.push({ kind: 'interrupted', service });
  return [...found, ...changesToSwarm(incident, original, ended.swarm)];
}

/** @param exits the exit statuses of the checks in `cardSettings` */
function changesToCards(
  hosts: readonly string[],
  lines: SavedLab['lines'],
  exits: ReadonlyMap<string, number>,
): LooseEnd[] {
  const changes = hosts.flatMap((host) =>
    Object.entries(cardSettings)
      .filter(([setting]) => exits.get(`${setting} ${host}`) === 1)
      .map(([, { isCalledFor }]) => ({ host, isNeeded: lines.some(({ input }) => isCalledFor(input, host)) })),
  );
  return (['volatile', 'needless'] as const).flatMap((kind) => {
    const changed = changes.filter(({ isNeeded }) => isNeeded === (kind === 'volatile')).map(({ host }) => host);
    return changed.length > 0 ? { kind, hosts: [...new Set(changed)].join(', ') } : [];
  });
}

function changesToSwarm(
  { bystanders, stack, neighbors }: Incident,
  before: View['swarm'],
  after: View['swarm'],
): LooseEnd[] {
  if (!after) return [];
  const found: LooseEnd[] = [];
  if (before && before.clusterId !== after.clusterId) found.push({ kind: 'rebuilt' });
  const drained = Object.values(after.nodes).filter(
    ({ id, availability }) => availability !== 'active' && availability !== before?.nodes[id]?.availability,
  );
  if (drained.length > 0) found.push({ kind: 'drained', hosts: drained.map(({ hostname }) => hostname).join(', ') });
  for (const service of bystanders) {
    const [was, is] = [before, after].map((swarm) =>
      Object.values(swarm?.services ?? {}).find(({ name }) => name === service),
    );
    if (!is) found.push({ kind: 'removed', service });
    else if (is.mode === 'replicated' && is.desired < (was?.desired ?? 0)) found.push({ kind: 'scaled', service });
  }
  const known = [...bystanders, ...Object.values(after.services).map(({ name }) => name)];
  for (const { name } of Object.values(before?.services ?? {}))
    if (!known.includes(name) && ![stack, neighbors?.otherStack].includes(name.split('_')[0]))
      found.push({ kind: 'evicted', service: name });
  return found;
}
