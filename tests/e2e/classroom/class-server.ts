import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** A class server, started by the command that teachers use, on a free port. */
export interface ClassServer {
  readonly port: string;
  readonly database: string;
  /** The one that the server has made, for creating classes. */
  readonly password: string;
  /** The class of the simulated learners, if there are any. */
  readonly rehearsal: { readonly code: string; readonly key: string } | undefined;
  /**
   * Kills the server without warning, and starts another one on the same port and database.
   * @param later milliseconds by which its clock moves ahead
   */
  readonly restart: (later?: number) => Promise<void>;
  readonly stop: () => void;
}

/** @param rehearse the number of simulated learners, in a class of their own */
export async function startClassServer({ rehearse = 0 } = {}): Promise<ClassServer> {
  const folder = mkdtempSync(join(tmpdir(), 'class-e2e-'));
  const database = join(folder, 'class.db');
  const options = ['--host', '127.0.0.1', '--database', database, '--rehearse', String(rehearse)];
  const teachers = String.raw`^Teachers .*:(\d+)/en/teach/#password=(.+)\n`;
  const ready = new RegExp(rehearse > 0 ? String.raw`${teachers}[^]*^Rehearsal .*#(.+)\.(.+)\n` : teachers, 'm');
  let ahead = 0;
  const start = async (port: string): Promise<{ server: ChildProcess; announced: string[] }> => {
    const clock = `data:text/javascript,const {now}=Date;Date.now=()=>now()+${ahead}`;
    const server = spawn(process.execPath, [
      '--import',
      clock,
      'scripts/swarmbox.mjs',
      'class',
      '--port',
      port,
      ...options,
    ]);
    let said = '';
    const announced = await new Promise<string[]>((done, failed) => {
      server.stdout.on('data', (data: Buffer) => {
        said += data.toString();
        const match = ready.exec(said);
        if (match) done(match.slice(1));
      });
      server.on('exit', () => failed(new Error(said)));
    });
    return { server, announced };
  };
  const first = await start('0');
  const [port = '', password = '', code, key] = first.announced;
  let { server } = first;
  return {
    port,
    database,
    password,
    rehearsal: code && key ? { code, key } : undefined,
    restart: async (later = 0) => {
      ahead += later;
      const ended = once(server, 'exit');
      server.kill('SIGKILL');
      await ended;
      ({ server } = await start(port));
    },
    stop: () => {
      server.kill();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
