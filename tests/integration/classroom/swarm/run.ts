import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { build } from 'rolldown';
import { findBrowser } from '../../../../scripts/browser/find-browser.ts';
import { fail, readOptions } from '../../../../src/cli/options.ts';
import { blocksOf } from '../../../package/blocks.ts';
import { recorderFolders } from '../../../conformance/recorder/folders.ts';
import { defaultPath, type Image } from '../../../conformance/recorder/image.ts';
import { withLibraries } from '../../../conformance/recorder/real-images/programs.ts';
import { record } from '../../../conformance/recorder/record.ts';
import { clientProblem, engineProblem, machineProblem } from '../../../conformance/recorder/requirements.ts';
import { parseScenario } from '../../../conformance/recorder/scenario.ts';

const usage = `Usage: node tests/integration/classroom/swarm/run.ts PACKAGE.tgz

Follows docs/guides/class-server.md on the recorder's real swarm: deploys the class server, then backs it up, updates it and
restores it while a class is typing. Exits with 1 if a command fails or an input is lost. Needs root.`;

const packageFile = readOptions(usage, { allowPositionals: true }).positionals[0] ?? fail(usage);
const folders = recorderFolders();
const problem = machineProblem() ?? engineProblem(folders.engine) ?? clientProblem();
if (problem !== undefined) fail(problem);
process.umask(0o022);

const folder = mkdtempSync(join(tmpdir(), 'class-swarm-'));
process.on('exit', () => rmSync(folder, { recursive: true }));
await build({
  input: join(import.meta.dirname, 'lesson.ts'),
  platform: 'node',
  external: ['@playwright/test'],
  output: { file: join(folder, 'lesson.mjs'), codeSplitting: false },
});

/** The hosts can't reach Docker Hub, so BusyBox with this machine's Node stands in for the Dockerfile's base image. */
const base: Image = {
  name: /^FROM (\S+)/m.exec(readFileSync('deploy/Dockerfile', 'utf8'))![1]!,
  files: [
    ...withLibraries(process.execPath, '/usr/local/bin/node'),
    { path: '/usr/bin/env', link: '/bin/busybox' },
    { path: '/etc/passwd', content: 'root:x:0:0::/root:/bin/sh\nnode:x:1000:1000::/home/node:/bin/sh\n' },
    { path: '/etc/group', content: 'root:x:0:\nnode:x:1000:\n' },
  ],
  config: { Env: [defaultPath], Cmd: ['node'] },
};

/** The manual's blocks as files. The one marked "needs a swarm to back up" is `back-up.sh`. */
const manual = blocksOf('docs/guides/class-server.md').flatMap(({ language, where, text: content }) => {
  if (language === 'dockerfile') return { path: '/kit/Dockerfile', content };
  const purpose = /^needs a swarm to (.+)/.exec(where)?.[1];
  return purpose ? { path: `/kit/${purpose.replaceAll(' ', '-')}.sh`, content } : [];
});

/** Carries files to the hosts. */
const kit: Image = {
  name: 'kit:latest',
  files: [
    ...manual,
    { path: `/kit/${basename(packageFile)}`, copy: resolve(packageFile) },
    { path: '/kit/my-course', copy: resolve('examples') },
    { path: '/kit/lesson.mjs', copy: join(folder, 'lesson.mjs') },
    { path: '/kit/browser.json', content: JSON.stringify(await findBrowser()) },
    ...['@playwright/test', 'playwright', 'playwright-core'].map((name) => ({
      path: `/kit/node_modules/${name}`,
      copy: resolve('node_modules', name),
    })),
  ],
  config: { Cmd: ['true'] },
};

const file = join(import.meta.dirname, 'class.scenario');
const scenario = parseScenario(readFileSync(file, 'utf8').replaceAll('BASE_IMAGE', base.name), file);
const { engine, steps } = await record(scenario, folders, [base, kit]);
for (const { kind, cmd, stdout = '', stderr = '', exit, took } of steps) {
  if (kind === 'cmd') console.log(`$ ${cmd}\n${stdout}${stderr}[exit ${exit}, ${took} s]`);
  if (exit) process.exitCode = 1;
}
console.log(`${process.exitCode ? 'Failed' : 'Passed'} on Docker Engine ${engine}.`);
