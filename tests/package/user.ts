import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';

/** The output and exit status of a command. */
export interface CommandResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly status: number | null;
}

/** Variables with which a machine behind a proxy reaches the network: its programs fail without them. */
const network = /^(NODE_EXTRA_CA_CERTS|SSL_CERT_(FILE|DIR)|(https?|no)_proxy)$/i;

/**
 * A user with an empty folder, a new home directory and the machine's programs, but no access to this checkout: no npm
 * variables, and none of its packages.
 */
export class User {
  readonly #root = mkdtempSync(join(tmpdir(), 'swarmbox-user-'));
  readonly folder = join(this.#root, 'project');
  /** The folders in which the user's shell looks for programs. */
  readonly path: string;
  readonly #env: NodeJS.ProcessEnv;
  readonly #running: ChildProcess[] = [];

  constructor() {
    const entries = (process.env['PATH'] ?? '').split(delimiter);
    this.path = entries.filter((entry) => !entry.includes('node_modules')).join(delimiter);
    const reaches = Object.entries(process.env).filter(([name]) => network.test(name));
    const own = { PATH: this.path, HOME: join(this.#root, 'home'), TMPDIR: tmpdir(), LANG: 'C.UTF-8' };
    this.#env = { ...Object.fromEntries(reaches), ...own };
    for (const folder of [this.folder, join(this.#root, 'home')]) mkdirSync(folder);
  }

  run(command: string, args: readonly string[], env: NodeJS.ProcessEnv = {}, cwd = this.folder): CommandResult {
    return spawnSync(command, args, { cwd, env: { ...this.#env, ...env }, encoding: 'utf8' });
  }

  /** Starts a server that runs until it is ended, and waits until it has printed a match, by default any line. */
  async serve(command: string, args: readonly string[], until = /\n/, env: NodeJS.ProcessEnv = {}): Promise<string> {
    // Start it in a process group, because npx runs a shell, which runs the program.
    const child = spawn(command, args, { cwd: this.folder, env: { ...this.#env, ...env }, detached: true });
    this.#running.push(child);
    let [said, complained] = ['', ''];
    child.stderr.on('data', (data: Buffer) => (complained += data.toString()));
    return new Promise((done, failed) => {
      child.stdout.on('data', (data: Buffer) => {
        said += data.toString();
        if (until.test(said)) done(said);
      });
      child.on('error', failed);
      child.on('exit', (status) => failed(new Error(`${command} ended with ${status}: ${complained}`)));
    });
  }

  /**
   * Types a line into a shell. Waits until it has ended successfully, or prints the address of a server. Returns a
   * function that ends the server.
   * @throws Error with all of the output if the line fails
   */
  async type(line: string, cwd = this.folder, env: NodeJS.ProcessEnv = {}): Promise<() => Promise<void>> {
    const child = spawn('sh', ['-c', line], { cwd, env: { ...this.#env, ...env }, detached: true });
    this.#running.push(child);
    const ended = new Promise<void>((done) => child.on('close', () => done()));
    let said = '';
    return new Promise((done, failed) => {
      const listen = (data: Buffer): void => {
        said += data.toString();
        if (!/Ctrl-C ends it|DOCKER_HOST=/.test(said)) return;
        done(() => {
          if (child.pid !== undefined && child.exitCode === null && child.signalCode === null) process.kill(-child.pid);
          return ended;
        });
      };
      child.stdout.on('data', listen);
      child.stderr.on('data', listen);
      child.on('error', failed);
      child.on('close', (status) => {
        if (status === 0) done(() => ended);
        else failed(new Error(`${line}\n${said}\nended with ${status}`));
      });
    });
  }

  /** Ends all programs and removes the user's files. */
  leave(): void {
    for (const { pid, exitCode, signalCode } of this.#running)
      if (pid !== undefined && exitCode === null && signalCode === null) process.kill(-pid);
    rmSync(this.#root, { recursive: true, force: true, maxRetries: 5 });
  }
}
