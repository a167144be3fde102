import { readFileSync } from 'node:fs';
import { serveCourse, usage } from './course.ts';
import { fail } from './options.ts';

/* The command `swarmbox` of the package. */

const commands: Readonly<Record<string, { is: string; run: () => Promise<unknown> }>> = {
  serve: { is: 'the engines of a lab on ports, for a real docker client', run: () => import('./serve.ts') },
  lab: { is: 'runs lines on a host of a fresh lab', run: () => import('./lab.ts') },
  class: { is: 'the course for a class: a teacher sees all clusters live', run: () => import('./class.ts') },
  new: { is: 'creates a course of your own', run: () => import('./new.ts') },
  dev: { is: 'shows your course while you write it', run: () => import('./dev.ts') },
  build: { is: 'writes the static site of your course', run: () => import('./build.ts') },
  prove: { is: 'tells whether a course, or exercises for <swarm-lab>, can be solved', run: () => import('./prove.ts') },
  scorm: { is: 'packs a course or exercises for a learning system', run: () => import('./scorm.ts') },
  rehearse: { is: 'tells what `docker stack deploy` would do with a file', run: () => import('./rehearse.ts') },
  replay: { is: 'replays recordings of a real swarm', run: () => import('./replay.ts') },
};

const list = Object.entries(commands).map(([name, { is }]) => `  swarmbox ${name.padEnd(10)}${is}`);
const help = `${usage}
  --version  prints the version
Other commands (--help tells their options):
${list.join('\n')}`;

/** The version from package.json, which is two folders above this file, both here and in the package. */
function version(): string {
  const manifest = readFileSync(new URL('../../package.json', import.meta.url), 'utf8');
  return (JSON.parse(manifest) as { version: string }).version;
}

const [first = ''] = process.argv.slice(2);
const command = Object.hasOwn(commands, first) ? commands[first] : undefined;
if (command) {
  process.argv.splice(2, 1);
  await command.run();
} else if (first === '--version' || first === '-v') process.stdout.write(`${version()}\n`);
else if (first === '--help' || first === '-h' || first === 'help') process.stdout.write(`${help}\n`);
else if (first !== '' && !first.startsWith('-')) fail(`There is no command ${first}.\n${help}`);
else await serveCourse();
