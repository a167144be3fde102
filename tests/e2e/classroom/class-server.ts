import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** A class server, started by the command that teachers use, on a free port. */
export interface ClassServer {
  readonly port: string;
  /** Kills the server without warning, and starts another one on the same port and database. */
  readonly restart: () => Promise<void>;
  readonly stop: () => void;
}

export async function startClassServer(): Promise<ClassServer> {
  const folder = mkdtempSync(join(tmpdir(), 'class-e2e-'));
  const database = join(folder, 'class.db');
  const start = async (port: string): Promise<{ server: ChildProcess; port: string }> => {
    const server = spawn(process.execPath, ['scripts/swarmbox.mjs', 'class', '--port', port, '--database', database]);
    let said = '';
    const found = await new Promise<string>((done, failed) => {
      server.stdout.on('data', (data: Buffer) => {
        said += data.toString();
        const told = /^Learners .*:(\d+)$/m.exec(said)?.[1];
        if (told !== undefined) done(told);
      });
      server.on('exit', () => failed(new Error(said)));
    });
    return { server, port: found };
  };
  let { server, port } = await start('0');
  return {
    port,
    restart: async () => {
      const ended = once(server, 'exit');
      server.kill('SIGKILL');
      await ended;
      ({ server, port } = await start(port));
    },
    stop: () => {
      server.kill();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
