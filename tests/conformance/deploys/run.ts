import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { casesIn, compareCase, type Mode } from './compare.ts';

/* usage: node tests/conformance/deploys/run.ts [FOLDER] [--mode swarm|before] [--only REGEXP] */

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { mode: { type: 'string' }, only: { type: 'string', default: '' } },
});
const [folder = join(import.meta.dirname, 'cases')] = positionals;
const inputs: Readonly<Record<Mode, string>> = { swarm: 'swarm.json', before: 'old.yml' };
const names = casesIn(folder).filter((name) => new RegExp(values.only).test(name));

for (const mode of (['swarm', 'before'] as const).filter((each) => each === (values.mode ?? each))) {
  const counts = { right: 0, unknowable: 0, wrong: 0 };
  for (const name of names.filter((each) => existsSync(join(folder, each, inputs[mode])))) {
    const { result, details } = await compareCase(folder, name, mode);
    counts[result]++;
    console.log([`${result.padEnd(10)} ${name}`, ...details].join('\n           '));
  }
  console.log(`--${mode}: ${counts.right} right, ${counts.unknowable} unknowable, ${counts.wrong} wrong\n`);
  if (counts.wrong > 0) process.exitCode = 1;
}
