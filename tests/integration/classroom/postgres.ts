import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** Debian installs each version's programs in a separate folder. */
const versions = '/usr/lib/postgresql';

function programs(): string | undefined {
  if (!existsSync(versions)) return undefined;
  return readdirSync(versions)
    .map((version) => join(versions, version, 'bin'))
    .findLast((folder) => existsSync(join(folder, 'initdb')));
}

export const hasPostgres = (): boolean => programs() !== undefined;

/** A PostgreSQL server for tests, reachable only through a socket in its folder. */
export class Postgres {
  readonly #folder = mkdtempSync(join(tmpdir(), 'postgres-'));
  readonly #bin = programs()!;
  /** PostgreSQL refuses to run as root. */
  readonly #user: { uid?: number; gid?: number } = process.getuid?.() === 0 ? userNamed('postgres') : {};
  #server: ChildProcess | undefined;

  constructor() {
    const { uid, gid } = this.#user;
    if (uid !== undefined && gid !== undefined) chownSync(this.#folder, uid, gid);
    execFileSync(
      join(this.#bin, 'initdb'),
      ['-D', join(this.#folder, 'data'), '-U', 'swarmbox', '-A', 'trust', '--no-sync'],
      {
        ...this.#user,
        cwd: this.#folder,
        stdio: 'ignore',
      },
    );
  }

  get url(): string {
    return `postgres://swarmbox@localhost/postgres?host=${encodeURIComponent(this.#folder)}`;
  }

  /** Starts the server, also after a kill. It refuses to start while one of the killed processes still exists. */
  async start(): Promise<void> {
    const options = ['-D', join(this.#folder, 'data'), '-k', this.#folder, '-c', 'listen_addresses='];
    while (!(await this.#isReady())) {
      if (this.#server?.exitCode === null) await sleep(50);
      else
        this.#server = spawn(join(this.#bin, 'postgres'), options, {
          ...this.#user,
          cwd: this.#folder,
          stdio: 'ignore',
        });
    }
  }

  async #isReady(): Promise<boolean> {
    const asked = spawn(join(this.#bin, 'pg_isready'), ['-h', this.#folder, '-q'], { ...this.#user, stdio: 'ignore' });
    const [code] = (await once(asked, 'exit')) as [number | null];
    return code === 0;
  }

  /** Ends the server at once, with the effect of a power failure. */
  async kill(): Promise<void> {
    const server = this.#server!;
    this.#server = undefined;
    const ended = once(server, 'exit');
    server.kill('SIGKILL');
    await ended;
  }

  async leave(): Promise<void> {
    const server = this.#server;
    if (server) {
      const ended = new Promise((done) => server.once('exit', done));
      server.kill('SIGINT');
      await ended;
    }
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

function userNamed(name: string): { uid: number; gid: number } {
  const id = (flag: string): number => Number(execFileSync('id', [flag, name], { encoding: 'utf8' }));
  return { uid: id('-u'), gid: id('-g') };
}
