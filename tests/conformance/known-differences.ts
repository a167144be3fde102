/** Why recorded steps differ from the emulator. docs/contributing/known-differences.md has a heading for each cause. */
export type Cause = 'chance' | 'timing' | 'installation' | 'not emulated';

export interface KnownDifference {
  cause: Cause;
  /** Step numbers by recording number, as `run.ts -v` prints them. */
  steps: Readonly<Record<string, readonly number[]>>;
  /** In Markdown, for docs/contributing/known-differences.md. */
  reason: string;
}

/** Every recorded step that need not match. After a change, run `node tests/conformance/run.ts --update`. */
export const knownDifferences: readonly KnownDifference[] = [
  {
    cause: 'timing',
    steps: { '245': [11] },
    reason:
      '`docker exec … kill 1` was itself killed, because its container ended first. In Swarmbox, `kill` exits before that.',
  },
  {
    cause: 'timing',
    steps: { '245': [26], '246': [3] },
    reason: 'Tasks took a few seconds longer to start on the recording machine.',
  },
  {
    cause: 'not emulated',
    steps: { '41': [4, 20, 22, 23, 49, 50] },
    reason: 'Nodes cannot advertise generic resources such as GPUs. `docker info` says so.',
  },
  {
    cause: 'not emulated',
    steps: { '77': [5] },
    reason:
      'After a link has been cut for about two minutes, a manager can take more than a minute to reach the leader again, depending on when the link returns. In Swarmbox it does so within seconds.',
  },
  {
    cause: 'not emulated',
    steps: { '78': [9, 13] },
    reason:
      'A manager that is demoted and promoted again within seconds, while its links are cut, stays at `Swarm: error`. Swarmbox shows `active`.',
  },
  {
    cause: 'not emulated',
    steps: { '79': [38], '85': [21] },
    reason:
      'When equally loaded nodes tie for a task, or for keeping one, a real swarm may pick any of them. Swarmbox picked the node that joined first with every seed.',
  },
  {
    cause: 'not emulated',
    steps: { '39': [25] },
    reason:
      '`docker stack rm --detach=false` hung, which is a [bug in the client](#bugs-of-docker-28-that-are-not-emulated).',
  },
  {
    cause: 'not emulated',
    steps: { '170': [32, 41, 42], '172': [26], '202': [10], '29/172': [26] },
    reason:
      "A few errors of the shells and of BusyBox's `cat` have the right status, but name another line or token, or are worded differently.",
  },
  {
    cause: 'not emulated',
    steps: { '137': [15], '29/137': [15] },
    reason: "The engine doesn't use a proxy, and `systemctl restart docker` says so.",
  },
  {
    cause: 'not emulated',
    steps: { '29/290': [10, 11, 26] },
    reason:
      "Templates only know the containerd store's descriptors by their names in JSON, and fail on Go's names for them.",
  },
  {
    cause: 'installation',
    steps: { '29/290': [30] },
    reason: "The hard limit on open files is the recording machine's 20,000, rather than systemd's default.",
  },
  {
    cause: 'installation',
    steps: { '29/21': [13], '29/35': [13, 28], '29/291': [3, 4, 5] },
    reason: "The recorder's images have other layers, so their manifests have another size.",
  },
  {
    cause: 'not emulated',
    steps: { '29/21': [3, 48, 49, 54, 58, 59], '29/24': [43], '29/35': [22], '29/42': [26, 32] },
    reason:
      'The containerd store counts whole disk blocks and compressed layers. Swarmbox estimates the sizes of images, and counts only the bytes in the files of a container.',
  },
  {
    cause: 'not emulated',
    steps: { '29/137': [12], '29/172': [7] },
    reason:
      "Engine 29 has reworded its errors for a bad `until` filter and for `dockerd`'s arguments. Swarmbox has those of 28.",
  },
  {
    cause: 'not emulated',
    steps: { '29/15': [38, 39] },
    reason:
      "In this recording, a manager counted only its own addresses in a network's `Status`. In the others it counted the whole swarm's, as Swarmbox does.",
  },
  {
    cause: 'not emulated',
    steps: { '29/141': [37] },
    reason: 'Engine 29 started a container although its NAT chains had been deleted. Swarmbox fails, as 28 does.',
  },
  {
    cause: 'not emulated',
    steps: { '29/168': [18] },
    reason:
      "`docker images NAME:TAG` doesn't find an image that a service has pulled by its digest. Swarmbox finds it.",
  },
  {
    cause: 'chance',
    steps: { '29/24': [8], '29/35': [33], '29/42': [39] },
    reason:
      'Events that happen at once, the IPv4 and IPv6 bindings of a port, and images of the same age come in no fixed order.',
  },
  {
    cause: 'not emulated',
    steps: { '29/305': [18], '29/308': [9] },
    reason: '`mountpoint` and `od` say that they are not emulated.',
  },
  {
    cause: 'not emulated',
    steps: { '29/309': [17] },
    reason: 'When several services hold a port, the error may name any of them. Swarmbox names the oldest.',
  },
  {
    cause: 'installation',
    steps: { '42': [43], '29/42': [43] },
    reason: 'The recording machine has no buildx plugin, so `docker builder prune` uses the legacy builder.',
  },
  {
    cause: 'installation',
    steps: { '46': [18] },
    reason:
      'The recorded hosts already forward packets when Docker starts, so it leaves the policy of the `FORWARD` chain alone.',
  },
  {
    cause: 'installation',
    steps: { '135': [8, 11, 12], '29/135': [8] },
    reason:
      "On the busy recording machine, each failed start of the engine took about five seconds, so systemd was still retrying when it has given up in Swarmbox. The recorder's unit is also `static` rather than `enabled`.",
  },
  {
    cause: 'not emulated',
    steps: { '132': [20] },
    reason:
      "A manager with a damaged Raft log was marked `Down` 14 seconds after it left the swarm. In Swarmbox, it's already `Down`, because its failed starts never reach the leader.",
  },
  {
    cause: 'chance',
    steps: { '01': [66, 69] },
    reason:
      'After a manager is unlocked, each worker reconnects after a random delay. Until then it is `Unknown`, and `docker node rm` removes it.',
  },
  {
    cause: 'chance',
    steps: { '06': [16, 17, 19, 21, 46, 50], '29/06': [17, 19, 21, 24, 27, 30, 46, 50] },
    reason:
      'Three services are updated at once to an image that fails after 2 seconds. How far each update gets before the first failure differs in every recording.',
  },
  {
    cause: 'chance',
    steps: { '209': [6] },
    reason:
      "A restarted engine reports its ended tasks again, with the present time and in no fixed order, so a full history may lose any of them. Six services on one engine didn't all lose the same one. Swarmbox keeps their times, and drops the oldest.",
  },
  {
    cause: 'chance',
    steps: { '07': [37] },
    reason: 'The only task happened to run on the node that was then drained.',
  },
  {
    cause: 'chance',
    steps: { '09': [52] },
    reason: 'A node is marked `Down` 10 to 16 seconds after it stops, depending on when it sent its last heartbeat.',
  },
  {
    cause: 'chance',
    steps: { '20': [20, 25, 62] },
    reason:
      'Election timeouts are random. They decide who leads, how long a command waits for a leader, and which of two deadlines ends it.',
  },
  {
    cause: 'chance',
    steps: { '20': [41] },
    reason:
      'A new leader marks a missing node `Down` after 27 to 33 seconds, and this step comes after 28. One of two nodes was down by then in a second recording.',
  },
  {
    cause: 'chance',
    steps: { '25': [17], '29/03': [27, 39] },
    reason: '`docker ps` shows whichever services happened to get a task on this node.',
  },
  {
    cause: 'chance',
    steps: { '140': [21, 22] },
    reason:
      'A task on two overlay networks can get either one as `eth0`. Another recording of this scenario had the same order as Swarmbox.',
  },
  {
    cause: 'chance',
    steps: { '26': [11, 40, 47, 50], '23': [29], '29/26': [5, 11, 40, 47, 50], '29/23': [29] },
    reason: 'A rollback takes the slots in the order of a Go map, which decides which tasks fail before their turn.',
  },
  {
    cause: 'chance',
    steps: { '29': [6, 22] },
    reason:
      'Start-first updates of several services compete with tasks that fail or are killed. Which tasks are hit, and how many extra ones a paused update leaves, differs between recordings.',
  },
  {
    cause: 'chance',
    steps: { '42': [50], '29/42': [50, 51] },
    reason:
      'After a restart, a manager may report some of its earlier service events again: 10 in this recording and 15 in another, and none or 2 in two recordings of scenario 63. Swarmbox reports none.',
  },
  {
    cause: 'chance',
    steps: { '62': [10] },
    reason:
      'Once its port is open again, a manager rejoins at its next attempt to connect, after a randomized backoff: 45 seconds in this recording and 4 in another.',
  },
  {
    cause: 'timing',
    steps: { '46': [43] },
    reason:
      'Once port 7946 is open again, nodes find each other at their next attempt, after 1 second in one recording and 31 in this one. In Swarmbox they do so at once.',
  },
  {
    cause: 'timing',
    steps: { '39': [8, 15] },
    reason:
      "`docker stack deploy` waits for a failing update until it sees the rollback end. That took between 12 and 26 seconds in two recordings, and the client doesn't always see it in time to print it.",
  },
  {
    cause: 'timing',
    steps: { '04': [39], '10': [29], '25': [27], '40': [38], '29/10': [29] },
    reason:
      'The result depends on exactly how long containers take to start and stop, which varies with the load on a real machine.',
  },
  {
    cause: 'timing',
    steps: { '23': [21, 23], '29/23': [21, 23] },
    reason: 'After Ctrl-C, the real client sometimes exits before it has printed its last line.',
  },
  {
    cause: 'timing',
    steps: { '24': [24, 26], '42': [16, 17, 18, 22], '29/24': [24, 26], '29/42': [11, 16, 17, 18, 22] },
    reason:
      '`docker events --until` rounds down to a whole second, which cuts off the latest events at a different point in every run.',
  },
  {
    cause: 'installation',
    steps: { '82': [7], '29/303': [16, 17], '83': [27], '29/83': [27] },
    reason:
      "The recorder's stand-in images have Debian's BusyBox, which lacks `printenv`, and call group 65534 `nogroup`. Their emulated counterparts have `printenv` and call it `nobody`.",
  },
  {
    cause: 'timing',
    steps: { '82': [4], '83': [23], '84': [3, 14] },
    reason:
      'A task took 5 to 11 seconds to start or finish, because these scenarios were recorded on a busy machine. They have not been recorded on an idle one yet.',
  },
  {
    cause: 'not emulated',
    steps: { '150': [11, 12], '159': [19], '29/159': [18, 19] },
    reason:
      'The files in `/var/lib/docker/swarm` are small stand-ins. A real manager reserves two files of 64 MB for its Raft log, and `tasks.db` is a database.',
  },
  {
    cause: 'not emulated',
    steps: { '152': [13] },
    reason:
      '`docker node ls` orders nodes that have the same name by their random IDs. Swarmbox lists the older one first.',
  },
  {
    cause: 'not emulated',
    steps: { '157': [15] },
    reason: '`findmnt` is refused. `mount` lists the same mounts.',
  },
  {
    cause: 'installation',
    steps: { '150': [13], '153': [1, 11], '29/153': [1, 11] },
    reason: "The recorder's hosts have another disk and other PIDs, and Debian installs `docker-proxy` in `/usr/sbin`.",
  },
  {
    cause: 'chance',
    steps: { '152': [11], '155': [19], '29/155': [19] },
    reason: "A connection's source port and a manager's Raft ID are random.",
  },
  {
    cause: 'timing',
    steps: { '150': [5, 6] },
    reason: 'Each restart of a failing task took over a second longer on the busy recording machine.',
  },
  {
    cause: 'not emulated',
    steps: { '164': [1, 2, 3, 7, 25] },
    reason: "`ip address add` and `ip route add` are refused, so the added address can't be reached.",
  },
  {
    cause: 'not emulated',
    steps: { '164': [17] },
    reason: 'When the ingress network is replaced, its sandbox leaves `docker_gwbridge`. Swarmbox keeps it there.',
  },
  {
    cause: 'installation',
    steps: { '164': [26] },
    reason: 'The host had no `DOCKER-INGRESS` chain, probably because its kernel lacks IPVS.',
  },
  {
    cause: 'not emulated',
    steps: { '165': [6, 7, 10, 15, 19], '167': [27] },
    reason: "`dd`, `mount -o`, `dockerd --help` and systemd's property `TimeoutStopUSec` are refused.",
  },
  {
    cause: 'not emulated',
    steps: { '167': [14] },
    reason: 'After `exec` in an entrypoint script, the shell is still PID 1, and forwards signals to the program.',
  },
  {
    cause: 'chance',
    steps: { '222': [8] },
    reason:
      'For an account that does not exist, MySQL 8.4 pretends to use one of its plugins, and sometimes picks one that is not loaded. Swarmbox always denies access in the usual words.',
  },
];
