import type { ImageDefinition } from '../../emulator/host/index.ts';
import { second, wait } from '../../emulator/sim/index.ts';
import { decodeUtf8 } from '../../emulator/sim/utf8.ts';
import { Lab } from '../lab.ts';
import type { EngineChoice } from '../port.ts';
import { advanceTo, runCommand } from '../run/pace.ts';
import { headerOf, withEngine } from '../script/header.ts';
import { factsOf, isUp, placesOf, runningIn, surroundingsOf } from './facts.ts';
import type { Fact, Lookups, Questions, Running, Surroundings } from './facts.ts';
import { dataMark, hasTag, tryToWrite, writeTag } from './writes.ts';

export const standInImage = 'stand-in';

/** It runs for ever and is healthy, whatever its command. Its own entrypoint and command show what a service overrides. */
const standIn = (accounts: readonly string[], { names, atFirstCheck }: Lookups): ImageDefinition => ({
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
    *healthCheck({ space }) {
      if (!atFirstCheck.has(space)) atFirstCheck.set(space, new Set(names.filter((name) => space.lookup(name))));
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
  readonly #lookups: Lookups;

  /**
   * @param accounts the names of the users and groups that the image has
   * @param hostNames what each container looks up
   */
  constructor(engine: EngineChoice, accounts: readonly string[], hostNames: readonly string[]) {
    this.#lookups = { names: hostNames, atFirstCheck: new WeakMap() };
    const names = [StandInServers.old, StandInServers.other];
    const hosts = names.map((name, i) => ({ name, address: `192.168.99.${101 + i}`, cpus: 256, memory: 2 ** 40 }));
    const header = headerOf(withEngine({ hosts, swarm: names, managers: names }, engine), 'stand-ins');
    this.#lab = new Lab(header, { images: [standIn(accounts, this.#lookups)], publishes: false });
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
      if (!host.root.files.exists(path)) tryToWrite(() => host.root.files.mkdir(path, { parents: true }));
  }

  /**
   * Leaves a mark in volumes and mounted folders, which shows later whether a container still has that data.
   *
   * @param isUnique whether a mount may have something that only this server has. Its source is a path or a volume's name
   */
  markData(isUnique: (source: string, isWritable: boolean) => boolean): void {
    for (const { container, daemon } of runningIn(this.#lab))
      for (const { point } of container.mounts)
        if (point.Type !== 'tmpfs' && isUnique(point.Name ?? point.Source, point.RW))
          tryToWrite(() => daemon.host.root.files.writeFile(`${point.Source}/${dataMark}`, point.Source));
  }

  /** Creates a volume on the old server with a copy of a mount's earlier data. */
  async copyData(volume: string, data: string): Promise<void> {
    await this.run(`docker volume create ${volume}`);
    this.write(`/var/lib/docker/volumes/${volume}/_data/${dataMark}`, data);
  }

  /** Lets time pass until this many containers are up, or should have been. */
  async awaitContainers(count: number, besides: ReadonlySet<string> = new Set()): Promise<void> {
    const lab = this.#lab;
    const end = lab.now + (60 + 2 * count) * second;
    const up = (): number => runningIn(lab).filter((each) => isUp(each) && !besides.has(each.container.id)).length;
    while (lab.now < end && up() < count) await advanceTo(lab, lab.now + second);
    // The other node hears of a name a moment later.
    await advanceTo(lab, lab.now + second);
  }

  /** The error of a task of a service, if one has failed. */
  errorOf(service: string): string | undefined {
    const { services = {}, tasks = {} } = this.#lab.view().swarm ?? {};
    return Object.values(tasks).find(({ serviceId, error }) => error && services[serviceId]?.name === service)?.error;
  }

  surroundings(questions: Questions): Map<string, Surroundings> {
    return new Map([...this.#up(questions)].map(([name, each]) => [name, surroundingsOf(this.#lab, each)]));
  }

  /**
   * What one container of each service gets. Each also writes to all its mounts, and its successor looks for that.
   *
   * @param replace a command that replaces all the containers
   */
  async facts(questions: Questions, replace: string): Promise<Map<string, Fact[]>> {
    const first = this.#up(questions);
    const facts = factsOf(first, questions, this.#lookups);
    const add = (service: string, subject: string): void =>
      void facts.get(service)!.push({ aspect: 'files', subject, value: 'yes', others: [] });
    const written = [...first].flatMap(([service, running]) =>
      placesOf(running).flatMap((path) => {
        const tag = `${running.container.id} ${path}`;
        return writeTag(running.space.files, path, tag) ? { service, path, tag } : [];
      }),
    );
    const old = new Set([...first.values()].map(({ container }) => container.id));
    await this.run(replace);
    await this.awaitContainers(first.size, old);
    const next = this.#up(questions, old);
    for (const { service, path, tag } of written) {
      add(service, `write ${path}`);
      const files = next.get(service)?.space.files;
      if (files && hasTag(files, path, tag)) add(service, `keep ${path}`);
    }
    return facts;
  }

  #up({ serviceOf }: Questions, besides?: ReadonlySet<string>): Map<string, Running> {
    const up = runningIn(this.#lab).filter((each) => isUp(each) && !besides?.has(each.container.id));
    return new Map(up.map((each) => [serviceOf(each.container.config.Labels), each]));
  }
}
