import { nearest } from '../text/nearest.ts';
import { serveCourse, usage } from './commands/start.ts';
import { fail } from '../cli/options.ts';
import { packageVersion } from '../cli/package-folder.ts';

/* The command `swarmbox` of the package. */

const commands: Readonly<Record<string, { is: string; run: () => Promise<unknown> }>> = {
  serve: { is: "Expose a lab's engines to a real docker client", run: () => import('./commands/serve.ts') },
  lab: { is: 'Run commands in a fresh lab', run: () => import('./commands/lab.ts') },
  class: {
    is: "Host a class and watch every learner's cluster live",
    run: () => import('./commands/class.ts'),
  },
  classes: {
    is: "List or delete a server's classes, or reissue a teacher's link",
    run: () => import('./commands/classes.ts'),
  },
  lti: { is: 'Connect a class server to an LMS', run: () => import('./commands/lti.ts') },
  grade: { is: 'Grade hand-in files by replaying them', run: () => import('./commands/grade.ts') },
  new: { is: 'Create your own course', run: () => import('./commands/new.ts') },
  dev: { is: 'Preview your course as you write it', run: () => import('./commands/dev.ts') },
  translate: { is: "Start a translation of your course's interface", run: () => import('./commands/translate.ts') },
  build: { is: 'Build your course as a static site', run: () => import('./commands/build.ts') },
  prove: { is: 'Check that a course or <swarm-lab> exercise can be solved', run: () => import('./commands/prove.ts') },
  embed: { is: 'Write the files that labs in your own site need', run: () => import('./commands/embed.ts') },
  scorm: { is: 'Package a course or exercises for an LMS', run: () => import('./commands/scorm.ts') },
  convert: { is: 'Convert a Compose project to a stack', run: () => import('./commands/convert.ts') },
  rehearse: {
    is: 'Show what `docker stack deploy` would do with a stack file',
    run: () => import('./commands/rehearse.ts'),
  },
  test: {
    is: 'Run the shell blocks of Markdown pages on an emulated swarm',
    run: () => import('./commands/test.ts'),
  },
  replay: {
    is: 'For contributors: replay recordings of a real swarm in the emulator',
    run: () => import('./commands/replay.ts'),
  },
};

const list = Object.entries(commands).map(([name, { is }]) => `  swarmbox ${name.padEnd(10)}${is}`);
const help = `${usage}
  --version    print the version
Other commands (add --help to see their options):
${list.join('\n')}`;

const [first = ''] = process.argv.slice(2);
const command = Object.hasOwn(commands, first) ? commands[first] : undefined;
if (command) {
  process.argv.splice(2, 1);
  await command.run();
} else if (first === '--version' || first === '-v') process.stdout.write(`${packageVersion()}\n`);
else if (first === '--help' || first === '-h' || first === 'help') process.stdout.write(`${help}\n`);
else if (first !== '' && !first.startsWith('-')) {
  const meant = nearest(first, Object.keys(commands));
  fail(`Unknown command "${first}".${meant === undefined ? `\n${help}` : ` Did you mean "swarmbox ${meant}"?`}`);
} else await serveCourse();
