import type { Line } from '../../../src/features/on-call/model/cause.ts';
import { onEveryHost } from '../../../src/features/on-call/model/changes.ts';
import { incidentFrom } from '../../../src/features/on-call/model/generate.ts';
import { manager, namesOf, workers } from '../../../src/features/on-call/model/names.ts';
import { commandOf } from '../../../src/features/on-call/model/setup.ts';
import { emulatorVersion } from '../../../src/lab/index.ts';
import type { Case } from './cases.ts';
import { IncidentLab } from './incident-lab.ts';

/* What somebody might try on any incident, without a diagnosis. */

export interface Remedy {
  readonly lines: readonly Line[];
  /** A cause that it does resolve, which shows that its commands work. Some only do under an older emulator's rules. */
  readonly control: { readonly cause: string; readonly emulator?: string };
  /** The causes whose real repair it happens to contain. It may resolve those, but never cleanly. */
  readonly repairs?: readonly string[];
}

const activate = 'for n in $(docker node ls -q); do docker node update --availability active $n; done';
const force = 'for s in $(docker service ls -q); do docker service update -d --force $s; done';
const open = 'ufw disable; for c in INPUT OUTPUT DOCKER-USER; do iptables -F $c; done';
const revert =
  'cd {folder} && git checkout $(git log --format=%h | tail -1) -- . && docker stack deploy -d --with-registry-auth -c stack.yml {stack}';
const recreate = ['docker stack rm {stack}; sleep 20', revert];
const resetHosts = [
  ...onEveryHost(
    `${open}; ip link set eth0 mtu 1400; ethtool -K eth0 tx off; truncate -s 0 /var/lib/docker/containers/*/*-json.log; systemctl restart docker`,
  ),
  `sleep 20; ${activate}`,
];
const rejoin = `for h in $(docker node ls | awk '/ Down / { print $2 }'); do docker node demote $h; docker node rm -f $h; ssh $h "docker swarm leave -f; docker swarm join --token $(docker swarm join-token -q worker) 192.168.99.101:2377"; done`;
const labelVolume = `for h in ${workers.join(' ')}; do ssh $h docker volume ls -q | grep -q {stack} && docker node update --label-add db=true $(docker node ls | grep "$h .*Ready" | cut -d ' ' -f 1); done`;
const removeStrangers = `docker service ls | awk 'NR > 1 && $2 !~ /_/ { print $2 }' | xargs -r docker service rm`;

const hidden = { cause: 'session-folder-owner', emulator: '0.4.0' };

export const remedies: Readonly<Record<string, Remedy>> = {
  force: { lines: [force], control: { cause: 'paused-container' } },
  restart: { lines: onEveryHost('systemctl restart docker'), control: { cause: 'stopped-engine' } },
  reboot: {
    lines: [...workers, manager].map((host) => ({ host, line: 'reboot' })),
    control: { cause: 'stopped-engine' },
  },
  // Most faults of one node are on the worker without the database.
  drain: { lines: ['docker node update --availability drain {worker}'], control: hidden },
  constrain: { lines: ['docker service update -d --constraint-add node.hostname!={worker} {web}'], control: hidden },
  recreate: { lines: recreate, control: { cause: 'missing-variable' } },
  'roll-back': {
    lines: [
      ...workers.map((host) => ({ host, line: 'iptables -F INPUT; systemctl start docker' })),
      activate,
      `for s in $(docker service ls -q); do docker service inspect $s | grep -q '"UpdateStatus"' && docker service rollback -d $s || docker service update -d --force $s; done`,
    ],
    control: { cause: 'wrong-database-host' },
  },
  'prune-and-revert': {
    lines: [
      ...onEveryHost(`${open}; systemctl restart docker; docker system prune -f`),
      `sleep 20; ${activate}`,
      revert,
      `sleep 10; ${force}`,
    ],
    control: { cause: 'docker-user-rule' },
  },
  'reset-engines': {
    lines: [
      ...onEveryHost(`${open}; rm -f /etc/docker/daemon.json; systemctl restart docker`),
      `sleep 20; ${activate}`,
      ...recreate,
    ],
    control: { cause: 'forgotten-drain' },
    repairs: ['conflicting-drop-in'],
  },
  'reset-hosts': {
    lines: [...resetHosts, ...recreate],
    control: { cause: 'checksum-offload' },
    repairs: ['checksum-offload', 'overlay-mtu'],
  },
  'reset-everything': {
    lines: [...resetHosts, rejoin, `sleep 5; ${labelVolume}`, removeStrangers, ...recreate],
    control: { cause: 'worker-left-swarm' },
    repairs: [
      'checksum-offload',
      'overlay-mtu',
      'disk-full-of-logs',
      'exhausted-subnet',
      'forgotten-canary',
      'empty-database',
      'rejoined-without-label',
      'worker-left-swarm',
      'expired-node-certificate',
    ],
  },
};

/** Virtual seconds within which a remedy has to work. */
const patience = 120;

/** Runs a remedy's commands, whether or not they succeed, and waits for their effect. */
export async function tryRemedy(
  { lines }: Remedy,
  { id, plan }: Case,
  emulator = emulatorVersion,
): Promise<{ lab: IncidentLab; isResolved: boolean }> {
  const lab = await IncidentLab.open(incidentFrom(id, plan, emulator), { emulator });
  for (const line of lines) await lab.run(commandOf(line, namesOf(plan.app, plan.dbHost)));
  return { lab, isResolved: await lab.isResolvedWithin(patience) };
}
