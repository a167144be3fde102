import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/** The major version of Docker Engine that Swarmbox emulates. */
const emulatedMajor = 28;

/** Why this machine or this user can't create hosts at all. */
export function machineProblem(): string | undefined {
  if (process.platform !== 'linux' || process.arch !== 'x64') return 'The recorder needs Linux on x86-64.';
  if (process.getuid?.() !== 0) return 'The recorder needs root, because it creates namespaces and cgroups.';
  return undefined;
}

/** Why the engine in this folder can't be used. */
export function engineProblem(folder: string): string | undefined {
  const dockerd = join(folder, 'usr/bin/dockerd');
  if (!existsSync(dockerd)) return `There is no engine in ${folder}. Install it with: npm run record -- --install`;
  const version = /version (\d+[\d.]*)/.exec(execFileSync(dockerd, ['--version'], { encoding: 'utf8' }))?.[1];
  if (version !== undefined && parseInt(version) === emulatedMajor) return undefined;
  return `The engine in ${folder} has version ${version ?? 'unknown'}, but recordings need Docker Engine ${emulatedMajor}.`;
}

export const findClient = (path = process.env['PATH'] ?? ''): string | undefined =>
  path
    .split(delimiter)
    .map((folder) => join(folder, 'docker'))
    .find((file) => existsSync(file));

export const clientProblem = (path?: string): string | undefined =>
  findClient(path) ? undefined : 'The recorder needs a docker client on the PATH, ideally version 28.2.2.';
