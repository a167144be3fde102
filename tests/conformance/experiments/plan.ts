/* Which combinations of each experiment are played on a real swarm, and what is different there. */

/** One combination on a real swarm. */
export interface Trial {
  /** One option of each choice. */
  readonly options: readonly string[];
  /** It runs with virtual IPs and the routing mesh. Without IPVS, that is too slow to measure times. */
  readonly mesh?: true;
  /** Changes one command of the set-up, where the recorder's hosts lack something. */
  readonly replace?: readonly [text: string, by: string];
  /** The results that aren't measured, each with the reason. */
  readonly without?: Readonly<Record<string, string>>;
}

const noVisitors = { failed: 'Visitors need the mesh.' };
/** These visitors only call the node that runs the task. */
const hostPort = ['-p 80:80', '-p published=80,target=80,mode=host'] as const;
/** The app only cares whether its database answers. */
const noVirtualIp = ['--name db', '--name db --endpoint-mode dnsrr'] as const;

/** The recorder's `alpine` is only BusyBox. */
const noGetent = [
  "getent hosts api | head -1 | cut -d' ' -f1",
  "nslookup api | grep -o '10[.][0-9.]*' | head -1",
] as const;

/** By the experiment's ID. */
export const trials: Readonly<Record<string, readonly Trial[]>> = {
  'coming-and-going': [{ options: ['replicated', 'reboot'] }, { options: ['global', 'reboot'] }],
  'who-can-read': [{ options: ['secret', 'inspect'] }, { options: ['secret', 'shell'] }],
  'keep-the-memo': [{ options: ['on', 'off', 'reboot'] }, { options: ['on', 'on', 'reboot'] }],
  'how-many': [
    { options: ['4', '2'], replace: hostPort },
    { options: ['5', '2'], replace: hostPort },
  ],
  'bad-release': [{ options: ['late', '5s', 'rollback'] }, { options: ['late', '30s', 'rollback'] }],
  'restart-policy': [
    { options: ['any', '5s', 'three'], replace: noVirtualIp },
    { options: ['any', '20s', 'three'], replace: noVirtualIp },
  ],
  'fast-release': [
    { options: ['4', 'start-first', 'on'], without: noVisitors },
    { options: ['1', 'stop-first', 'on'], without: noVisitors },
  ],
  'which-node': [{ options: ['host', 'without'] }, { options: ['ingress', 'without'], mesh: true }],
  'cached-address': [
    { options: ['dnsrr', 'cached'], replace: noGetent },
    { options: ['vip', 'cached'], replace: noGetent, mesh: true },
  ],
  'spare-replicas': [
    { options: ['1', 'power'], mesh: true, without: { extra: "A host without power can't be asked." } },
    { options: ['6', 'cable'], mesh: true },
  ],
};
