import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { attempt, steady, type Attempt } from './attempt.ts';
import { fail, readOptions } from '../../src/cli/options.ts';

const usage = `usage: stacks [OPTIONS] FOLDER|FILE…
  Deploys stack files, or all of a folder and of those in it, on hosts of its own, and says which come up: every service
  at its wanted number for ${steady} virtual seconds. Of the others it prints what the client or docker service ps says.
  There are three hosts, or more where constraints need them. What a file takes from outside is supplied: networks, secrets,
  configs, labels of nodes, missing files, values of variables, drivers of plugins, and stand-ins for images that only its
  author has, such as "todo-server".
  --only TEXT   files with this in their path`;

const { values, positionals } = readOptions(usage, {
  allowPositionals: true,
  options: { only: { type: 'string', default: '' } },
});

if (positionals.length === 0) fail(usage);
for (const place of positionals) if (!statSync(place, { throwIfNoEntry: false })) fail(`There is no ${place}`);

/** Whether a file is a stack file: YAML with the key `services` at its top. */
const isStack = (file: string): boolean =>
  /\.ya?ml$/i.test(file) && statSync(file).isFile() && /^["']?services["']?\s*:/m.test(readFileSync(file, 'utf8'));

const files = positionals.flatMap((place) =>
  statSync(place).isFile()
    ? [place]
    : readdirSync(place, { recursive: true, encoding: 'utf8' })
        .sort()
        .map((name) => join(place, name))
        .filter((file) => file.includes(values.only) && isStack(file)),
);
if (files.length === 0) fail(`There is no stack file in ${positionals.join(', ')}`);

/** A file's path for the report: relative to the folder, if only one was given. */
const shown = (file: string): string =>
  positionals.length === 1 ? relative(positionals[0] ?? '', file) || file : file;

const attempts: Attempt[] = [];
for (const file of files) {
  const made = await attempt(file);
  attempts.push(made);
  const supplied = [...(made.own ?? []), ...(made.plugins ?? [])];
  const own = supplied.length > 0 ? ` (with its author's ${supplied.join(', ')})` : '';
  console.log(`${made.up ? `up after ${made.after ?? 0} s` : 'not up'}\t${shown(file)}${own}`);
  for (const line of made.why) console.log(`\t${line}`);
}
const up = attempts.filter((each) => each.up);
const refused = attempts.filter((each) => each.refused).length;
const built = up.filter(({ own = [] }) => own.length > 0).length;
console.log(
  `${up.length} of ${files.length} stacks came up (${((100 * up.length) / files.length).toFixed(1)} %), ${built} of them with images that only their author has; ${refused} were refused as they are`,
);
