/*
 * `node bench/scripts.ts --against FOLDER [NAME...]`: the CPU time of the same lab scripts in this checkout and in
 * another, and whether their results are equal. A NAME is a lesson, a project, which adds its drills, or an incident.
 * Each checkout is bundled as it is for a page, and replays in a process of its own: first cold, then warm.
 *
 *   --rounds 3     instead of 1; each figure is then the lowest
 *   --keep FOLDER  keeps the scripts there, and takes those that it already has
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { build } from 'rolldown';
import type { Report } from './scripts-replay.ts';

const usual = ['first-swarm', 'rolling-updates', 'quorum', 'stacks', 'front-door', 'shop-vacation', '2-medium-4127'];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { against: { type: 'string' }, rounds: { type: 'string', default: '1' }, keep: { type: 'string' } },
});
if (values.against === undefined) throw new Error('Name the other checkout with --against FOLDER.');
const folder = mkdtempSync(join(tmpdir(), 'swarmbox-bench-'));

/** Returns the path of the bundle's entry point. */
async function bundle(checkout: string, name: string): Promise<string> {
  const dir = join(folder, name);
  await build({
    input: resolve(checkout, 'src/lab/index.ts'),
    output: { dir, entryFileNames: '[name].mjs', chunkFileNames: '[name]-[hash].mjs', minify: true },
    logLevel: 'silent',
  });
  return join(dir, 'index.mjs');
}

/** Returns the path of a file with the scripts. */
async function scriptsOf(name: string): Promise<string> {
  const file = join(values.keep ?? folder, `${name}.json`);
  if (existsSync(file)) return file;
  const { record } = await import('./scripts-record.ts');
  mkdirSync(values.keep ?? folder, { recursive: true });
  writeFileSync(file, JSON.stringify(await record(name)));
  return file;
}

const replay = (entry: string, file: string): Report =>
  JSON.parse(
    execFileSync(process.execPath, [join(import.meta.dirname, 'scripts-replay.ts'), entry, file], { encoding: 'utf8' }),
  ) as Report;

const geometricMean = (ratios: readonly number[]): number =>
  Math.exp(ratios.reduce((sum, ratio) => sum + Math.log(ratio), 0) / ratios.length);

try {
  const entries = [await bundle('.', 'ours'), await bundle(values.against, 'theirs')] as const;
  const ratios = { cold: [] as number[], warm: [] as number[], watched: [] as number[] };
  const kinds = Object.keys(ratios) as (keyof typeof ratios)[];
  const print = (name: string, cells: readonly string[], last = ''): void =>
    console.log(name.padEnd(20) + cells.map((cell) => cell.padEnd(24)).join('') + last);
  print('', kinds, 'results');
  for (const name of positionals.length > 0 ? positionals : usual) {
    const file = await scriptsOf(name);
    const [ours, theirs] = [[], []] as [Report[], Report[]];
    for (let round = 0; round < Number(values.rounds); round++) {
      ours.push(replay(entries[0], file));
      theirs.push(replay(entries[1], file));
    }
    const cells = kinds.map((kind) => {
      const [our, their] = [ours, theirs].map((reports) => Math.min(...reports.map((report) => report[kind])));
      ratios[kind].push(our! / their!);
      return `${(our! / their!).toFixed(2)} of ${Math.round(their!)} ms`;
    });
    const [our, their] = [ours[0]!.results, theirs[0]!.results];
    const unequal = (Object.keys(our) as (keyof typeof our)[]).filter((key) => our[key] !== their[key]);
    print(name, cells, unequal.length > 0 ? `other ${unequal.join(', ')}` : 'equal');
  }
  print(
    'geometric mean',
    kinds.map((kind) => geometricMean(ratios[kind]).toFixed(2)),
  );
} finally {
  rmSync(folder, { recursive: true });
}
