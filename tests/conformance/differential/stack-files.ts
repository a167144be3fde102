import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../src/lab/index.ts';
import { EncodingError, textOfFile } from '../../../src/text/text-file.ts';
import { differences } from './differences.ts';
import { manager } from './lab.ts';
import type { Answer } from './real-client.ts';

/*
 * Compares how both clients read stack files, with `docker stack config`, which needs no engine. Both run in a folder
 * of the same name, with the same few variables. The folder is deep enough for paths such as ../../data.
 */

const below = '/srv/stacks/of/people';
const path = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const environment = { HOME: '/root', PATH: path, TAG: '1.2' };
const variables = Object.entries(environment).map(([name, value]) => `${name}=${value}`);

/**
 * The most attempts of the real client, some of whose messages come in the random order of Go's maps: a difference
 * counts only if all attempts have it.
 */
const ATTEMPTS = 40;

/** Removes the times of warnings and sorts them: the real client prints them in the random order of the services. */
function withoutOrder(text: string): string {
  const lines = text.replace(/^time="[^"]*"/gm, 'time=""').split('\n');
  const isWarning = (line: string): boolean => line.startsWith('time=');
  return [...lines.filter(isWarning).sort(), ...lines.filter((line) => !isWarning(line))].join('\n');
}

/** A folder with copies of some files, for the real client. */
export class StackFiles {
  readonly #root = mkdtempSync(join(tmpdir(), 'stack-files-'));
  readonly #lab: Lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'files'));

  constructor(folder: string) {
    cpSync(folder, join(this.#root, below), { recursive: true });
  }

  get names(): string[] {
    return readdirSync(join(this.#root, below))
      .filter((name) => /\.ya?ml$/i.test(name))
      .sort();
  }

  /** The real client's answer about a file. */
  theirs(name: string): Answer {
    const cwd = join(this.#root, below);
    const client = spawnSync('docker', ['stack', 'config', '-c', name], { cwd, env: environment, encoding: 'utf8' });
    const own = (text: string): string => withoutOrder(text.replaceAll(this.#root, ''));
    return { stdout: own(client.stdout), stderr: own(client.stderr), exit: client.status ?? -1 };
  }

  /** Our client's answer about the same file. */
  async ours(name: string): Promise<Answer> {
    const content = textOfFile(readFileSync(join(this.#root, below, name)));
    this.#lab.input({ type: 'file.write', host: manager, path: `${below}/${name}`, content });
    const line = `cd ${below} && env -i ${variables.join(' ')} docker stack config -c '${name}'`;
    const { stdout, stderr, exit } = await runCommand(this.#lab, manager, line);
    return { stdout: withoutOrder(stdout), stderr: withoutOrder(stderr), exit };
  }

  /** The differences between the answers; empty if the real client gives our answer in any attempt. */
  async compare(name: string, first = this.theirs(name)): Promise<string> {
    const own = await this.ours(name);
    const found = differences(name, first, own);
    // Only the order of errors and warnings is random.
    if (found === '' || first.stderr === '' || first.stdout !== own.stdout) return found;
    for (let attempt = 1; attempt < ATTEMPTS; attempt++)
      if (differences(name, this.theirs(name), own) === '') return '';
    return found;
  }

  remove(): void {
    rmSync(this.#root, { recursive: true });
  }
}

/** Compares all stack files of a folder and prints the differences. Returns the share of equal ones, 0 to 1. */
export async function compareStackFiles(folder: string): Promise<number> {
  const files = new StackFiles(folder);
  const { names } = files;
  let equal = 0;
  let refused = 0;
  for (const name of names)
    try {
      const found = await files.compare(name);
      if (found === '') equal++;
      process.stdout.write(found);
    } catch (error) {
      // A file with another encoding cannot be written to a host: leave it out.
      if (!(error instanceof EncodingError)) throw error;
      refused++;
      process.stdout.write(`${name} is left out: ${error.message}\n`);
    }
  files.remove();
  const compared = names.length - refused;
  process.stdout.write(`differential: ${compared} files, ${((100 * equal) / compared).toFixed(1)} % equal\n`);
  return equal / compared;
}
