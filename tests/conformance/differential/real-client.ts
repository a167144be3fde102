import { spawn, spawnSync } from 'node:child_process';

/** The output and exit status of a command line. */
export interface Answer {
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}

/** Whether the docker client on PATH has the emulated version. */
export const hasClient = (): boolean =>
  (spawnSync('docker', ['--version'], { encoding: 'utf8' }).stdout ?? '').includes('28.2.2');

/** Runs command lines with the real client, in directory `home`, against an engine. A line is killed after a minute. */
export const realClient =
  (home: string, endpoint: string) =>
  (line: string): Promise<Answer> =>
    new Promise((done) => {
      const child = spawn('bash', ['-c', line], {
        cwd: home,
        env: {
          PATH: process.env['PATH'] ?? '',
          HOME: '/root',
          DOCKER_CONFIG: `${home}/.docker`,
          DOCKER_HOST: endpoint,
        },
        stdio: ['ignore', 'pipe', 'pipe'],
      });
      const out = { stdout: '', stderr: '' };
      for (const name of ['stdout', 'stderr'] as const)
        child[name].setEncoding('utf8').on('data', (data: string) => {
          out[name] += data;
        });
      const limit = setTimeout(() => child.kill('SIGKILL'), 60_000);
      child.on('close', (code) => {
        clearTimeout(limit);
        done({ ...out, exit: code ?? -1 });
      });
    });
