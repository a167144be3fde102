import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fail, readOptions } from '../../../../src/cli/options.ts';
import { convert, folderOf } from '../../../../src/features/rehearsal/model/convert/index.ts';
import { foldersWith } from '../../../conformance/recorder/folders.ts';
import { realImages } from '../../../conformance/recorder/real-images/index.ts';
import { record } from '../../../conformance/recorder/record.ts';
import { recorderProblem } from '../../../conformance/recorder/requirements.ts';
import { parseScenario } from '../../../conformance/recorder/scenario.ts';
import { shop, shopWithVolume } from './shop.ts';

const usage = `Usage: node tests/integration/rehearsal/deploy/run.ts [--engine FOLDER]

Converts a small app, and follows its DEPLOY.md on the recorder's real swarm: cutover, release, restore, the way back, and
a move to another server. Exits with 1 if a command fails or data is missing. Needs root.`;

const folders = foldersWith(readOptions(usage, { options: { engine: { type: 'string' } } }).values.engine);
const problem = recorderProblem(folders);
if (problem !== undefined) fail(problem);
process.umask(0o022);

/** A part of each block of DEPLOY.md that the scenario pastes, by its name there. */
const blocks = {
  init: 'swarm init',
  label: '--label-add',
  ignore: '.dockerignore',
  build: 'docker push',
  'old-server': 'OLD_SERVER',
  check: 'steps.sh check',
  cutover: 'steps.sh cutover &&',
  outside: 'outside.yml',
  finish: 'steps.sh finish',
  'back-up': 'steps.sh back-up',
  release: 'date +',
  'previous-release': 'cp previous-release.txt',
  restore: 'steps.sh restore',
  back: 'steps.sh back\n',
};

const written = (path: string, content: unknown): string => `%file ${path}\n${String(content).trimEnd()}\n%end`;

/** The steps that put the project on a host, with its result in `shop/swarm` and the blocks in `blocks`. */
function files(data: string): string {
  const project = data === 'move' ? shopWithVolume : shop;
  const result = convert(folderOf('shop', project), {
    registry: 'team',
    choices: { 'external-networks': 'overlay', unsupported: 'outside', data },
  });
  if (!result.ok) fail(result.message.en);
  if (result.open.length > 0) fail(`Open decisions: ${result.open.map(({ id }) => id).join(', ')}`);
  const guide = String(result.files.find(({ path }) => path === 'DEPLOY.md')!.content);
  const all = [...guide.matchAll(/```sh\n([^`]*)```/g)].map(([, block]) => block!);
  return [
    ...Object.entries(project).map(([path, content]) => written(`shop/${path}`, content)),
    ...result.files.map(({ path, content }) => written(`shop/swarm/${path}`, content)),
    ...Object.entries(blocks).map(([name, part]) =>
      written(`blocks/${name}`, all.find((block) => block.includes(part)) ?? 'false'),
    ),
    written('tools.sh', readFileSync(join(import.meta.dirname, 'tools.sh'), 'utf8')),
  ].join('\n');
}

const file = join(import.meta.dirname, 'deploy.scenario');
const prefix = '. ./tools.sh; ';
const text = readFileSync(file, 'utf8')
  .replace(/^(\$|! until \d+) /gm, (start) => start + prefix)
  .replace(/^%result (\w+)$/gm, (_, data: string) => files(data));
const images = realImages().filter(({ name }) => ['alpine:latest', 'postgres:16', 'redis:7'].includes(name));
const { engine, steps } = await record(parseScenario(text, file), folders, images);
for (const { kind, cmd, stdout = '', stderr = '', exit, met, took } of steps) {
  const outcome = kind === 'until' ? `met: ${met}` : `exit ${exit}`;
  if (cmd) console.log(`$ ${cmd.replace(prefix, '')}\n${stdout}${stderr}[${outcome}, ${took} s]`);
  if (exit || met === false) process.exitCode = 1;
}
console.log(`${process.exitCode ? 'Failed' : 'Passed'} on Docker Engine ${engine}.`);
