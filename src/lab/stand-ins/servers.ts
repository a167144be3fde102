import { Errno, type ImageDefinition } from '../../emulator/host/index.ts';
import { second, wait } from '../../emulator/sim/index.ts';
import { decodeUtf8 } from '../../emulator/sim/utf8.ts';
import { Lab } from '../lab.ts';
import type { EngineChoice } from '../port.ts';
import { advanceTo, runCommand } from '../run/pace.ts';
import { headerOf, withEngine } from '../script/header.ts';
import { dataMark, factsOf, isUp, runningIn, type Facts, type Questions } from './facts.ts';

export const standInImage = 'stand-in';

/** It runs for ever and is healthy, whatever its command. Its own entrypoint and command show what a service overrides. */
const standIn = (accounts: readonly string[]): ImageDefinition => ({
  repository: standInImage,
  tags: ['latest'],
  config: { Entrypoint: ['entrypoint-of-the-image'], Cmd: ['command-of-the-image'] },
  files: () => ({
    '/etc/passwd': accounts.map((name, i) => `${name}:x:${1000 + i}:${1000 + i}::/:/bin/sh\n`).join(''),
    '/etc/group': accounts.map((name, i) => `${name}:x:${1000 + i}:\n`).join(''),
  }),
  instead: {
    command(self) {
      self.trap('SIGTERM', 'throw');
      return wait<number>(() => undefined);
    },
    *healthCheck() {
      return 0;
    },
  },
});

/** Two managers, on which the same app can be run in two ways, with a stand-in for every image. */
export class StandInServers {
  /** The server that the app has run on so far. Commands run there. */
  static readonly old = 'old-server';
  static readonly other = 'other-server';
  readonly #lab: Lab;

  /** @param accounts the names of the users and groups that the image has */
  constructor(engine: EngineChoice, accounts: readonly string[]) {
    const names = [StandInServers.old, StandInServers.other];
    const hosts = names.map((name, i) => ({ name, address: `192.168.99.${101 + i}`, cpus: 256, memory: 2 ** 40 }));
    const header = headerOf(withEngine({ hosts, swarm: names, managers: names }, engine), 'stand-ins');
    this.#lab = new Lab(header, { images: [standIn(accounts)], publishes: false });
  }

  get address(): string {
    return this.#lab.header.topology.hosts[0]!.address;
  }

  /** Returns the last line of the command's errors if it fails. */
  async run(command: string): Promise<string | undefined> {
    const { exit, stderr } = await runCommand(this.#lab, StandInServers.old, command);
    return exit === 0 ? undefined : (stderr.trim().split('\n').at(-1) ?? '');
  }

  /** Writes a file on the old server. */
  write(path: string, content: string | Uint8Array, mode = 0o644): void {
    const { files } = this.#lab.cluster.machines.get(StandInServers.old)!.host.root;
    files.writeFile(path, typeof content === 'string' ? content : decodeUtf8(content), { parents: true, mode });
  }

  /** Makes sure that both servers have something at a path. */
  provide(path: string): void {
    for (const { host } of this.#lab.cluster.machines.values())
      if (!host.root.files.exists(path)) ignoringErrno(() => host.root.files.mkdir(path, { parents: true }));
  }

  /** Leaves a mark in each volume and mounted folder, which shows later whether a container still has that data. */
  markData(): void {
    for (const { container, daemon } of runningIn(this.#lab))
      for (const { point } of container.mounts)
        if (point.Type !== 'tmpfs')
          ignoringErrno(() => daemon.host.root.files.writeFile(`${point.Source}/${dataMark}`, point.Source));
  }

  /** Lets time pass until this many containers are up, or should have been. */
  async awaitContainers(count: number): Promise<void> {
    const lab = this.#lab;
    const end = lab.now + (60 + 2 * count) * second;
    while (lab.now < end && runningIn(lab).filter(isUp).length < count) await advanceTo(lab, lab.now + second);
    // The other node hears of a name a moment later.
    await advanceTo(lab, lab.now + second);
  }

  /** The error of a task of a service, if one has failed. */
  errorOf(service: string): string | undefined {
    const { services = {}, tasks = {} } = this.#lab.view().swarm ?? {};
    return Object.values(tasks).find(({ serviceId, error }) => error && services[serviceId]?.name === service)?.error;
  }

  facts(questions: Questions): Map<string, Facts> {
    return factsOf(this.#lab, questions);
  }
}

/** For paths such as those in /proc, and for files in place of folders. */
function ignoringErrno(write: () => void): void {
  try {
    write();
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
  }
}
