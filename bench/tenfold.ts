/*
 * `node bench/tenfold.ts [NAME …]`: the CPU time of the command, the library and the class server, each for a small input
 * and for one ten times as large. A name chooses the rows that begin with it, such as `prove` or `class-import`. Needs
 * `npm run build`.
 *
 * A command's time includes its start, which the row `start` shows. To profile one, set
 * `NODE_OPTIONS='--cpu-prof --cpu-prof-dir=FOLDER'`.
 */
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { convertProject } from '../src/features/rehearsal/model/project/convert-project.ts';
import { lessonFinder } from '../src/features/classroom/cli/lesson-finder.ts';
import { exportClass, importClass } from '../src/features/classroom/model/archive.ts';
import { writeHandIn } from '../src/features/classroom/model/hand-in-file.ts';
import type { ClassConnection } from '../src/features/classroom/model/server-connection.ts';
import { Classes } from '../src/features/classroom/server/classes.ts';
import { statement } from '../src/features/classroom/server/database.ts';
import { GradingQueue } from '../src/features/classroom/server/marks/grading-queue.ts';
import { routesOf } from '../src/features/classroom/server/routes.ts';
import { openSqlite } from '../src/features/classroom/server/sqlite.ts';
import { archiveOf } from '../src/features/rehearsal/ui/state/archive.ts';
import { createLab, replayLab, serve, type Lab } from '../src/library/index.ts';
import { fromText, toText } from '../src/sharing/index.ts';
import { secretsInLab } from '../src/sharing/secrets/index.ts';
import { typedSolutions } from '../tests/integration/course/typed-solutions.ts';
import { busyInAllThreads, busyInCommand } from './measure.ts';
import { stackWith } from './rehearsal-stack.ts';
import { taughtClass } from './taught-class.ts';
import * as inputs from './tenfold-inputs.ts';
import { filesOf, times, type Files } from './tenfold-inputs.ts';

/** Prepares an input of some size, and returns the milliseconds of CPU time that the work on it takes. */
type Measure = (size: number) => Promise<number>;
type Row = readonly [small: number, unit: string, measure: Measure];
type Post = ClassConnection['post'];

/** Runs `swarmbox` in a folder with some files. A `*` in the line stands for all of them. */
const command =
  (line: string, filesFor: (size: number) => Files | Promise<Files>, statuses = [0]): Measure =>
  async (size) => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'swarmbox-bench-'));
    const files = await filesFor(size);
    for (const [path, content] of Object.entries(files)) {
      mkdirSync(dirname(join(folder.path, path)), { recursive: true });
      writeFileSync(join(folder.path, path), content);
    }
    const args = line.split(' ').flatMap((word) => (word === '*' ? Object.keys(files) : word));
    return busyInCommand(args, { cwd: folder.path, statuses });
  };

/** Calls a function in this process. */
const call =
  <T>(prepare: (size: number) => T | Promise<T>, work: (input: T, size: number) => unknown): Measure =>
  async (size) => {
    const input = await prepare(size);
    const began = busyInAllThreads();
    await work(input, size);
    return busyInAllThreads() - began;
  };

/** A class server whose routes are called with JSON, but without a network. */
function classServer(): { classes: Classes; post: Post } {
  const classes = new Classes(openSqlite(':memory:'), Date.now, { findLesson: lessonFinder() });
  const routes = routesOf(classes);
  const sent = (value: unknown): never => JSON.parse(JSON.stringify(value ?? {})) as never;
  return { classes, post: async (name, body) => sent(await routes[name]!.answer(sent(body))) };
}

/** Posts as the teacher of a class at the end of its term. */
async function teacherOf(learners: number): Promise<Post> {
  const { classes, post } = classServer();
  const teacher = await taughtClass(classes, learners);
  return (name, body) => post(name, { ...teacher, ...body });
}

/** The queue of a class whose work is all waiting. `grade` has the time of the replays, which this leaves out. */
async function ungraded(learners: number): Promise<GradingQueue> {
  const { classes } = classServer();
  await taughtClass(classes, learners);
  await classes.database.write([statement('UPDATE submissions SET result = NULL')]);
  return new GradingQueue(classes.database, ({ part }) => Promise.resolve({ verdict: 'resolved', solved: [part] }));
}

const people = (count: number): object[] =>
  times(count, (n) => ({ name: `Learner ${n}`, identity: { studentId: `${n}`, email: `l${n}@example.org` } }));

async function handIns(count: number): Promise<Files> {
  const lesson = (await lessonFinder()('rolling-updates'))!;
  const solutions = await typedSolutions(lesson);
  // The last lab continues all the others, so a hand-in has only that one.
  const labs = [await toText([...solutions.values()].at(-1)!)];
  const work = {
    lesson: lesson.id,
    revision: (lesson.revisions?.length ?? 0) + 1,
    solved: [...solutions.keys()],
    labs,
  };
  return filesOf(count, (n) => [`${n}.txt`, writeHandIn({ name: `Learner ${n}`, ...work })]);
}

async function runAll(lab: Lab, count: number): Promise<Lab> {
  for (const line of inputs.commands(count)) await lab.run(line);
  return lab;
}

async function loseNode(lab: Lab): Promise<Lab> {
  await lab.inject({ type: 'power', host: 'swarm-worker2', on: false });
  await lab.waitFor((view) => Object.values(view.swarm!.nodes).some(({ state }) => state === 'down'));
  await lab.advance(30);
  return lab;
}

async function listTasks(lab: Lab): Promise<void> {
  const served = await serve(lab, { port: 0, publish: false });
  const url = `${served.dockerHosts['swarm-manager']!.replace('tcp:', 'http:')}/tasks`;
  for (let n = 0; n < 20; n++) await (await fetch(url)).json();
  await served.close();
}

function download(files: Files): void {
  const project = { directory: 'shop', texts: files, options: { registry: 'ghcr.io/team' } };
  const { result } = convertProject({ project, base: '', edited: '' }, () => new Uint8Array()).answer;
  if (!result.ok) throw new Error(result.message.en);
  for (const part of ['public', 'private'] as const) archiveOf(result, result.stack, part);
}

const inProject = (files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, content]) => [`shop/${path}`, content]));
const convertLine = 'convert shop --out stack --registry ghcr.io/team';
const labFiles = (count: number): Files =>
  filesOf(count, (n) => [`lab-${n}.lab.md`, inputs.markdownLab(3, `Lab ${n}`)]);
const exercises = (count: number): Files => filesOf(count, (n) => [`${n}.json`, inputs.exercise(3, `Exercise ${n}`)]);
const pages = (count: number): Files => filesOf(count, (n) => [`${n}.html`, `<swarm-lab src="${n}.json"></swarm-lab>`]);
const swarmFile = async (services: number): Promise<Files> => ({ 'swarm.json': await inputs.describedSwarm(services) });
const stackFile = (services: number): Files => ({ 'shop.yml': stackWith(services) });

const rows: Readonly<Record<string, Row>> = {
  start: [1, 'files', command('lab true', exercises)],
  lab: [20, 'commands', (n) => Promise.resolve(busyInCommand(['lab', ...inputs.commands(n)]))],
  'lab-import': [8, 'services', command('lab --swarm swarm.json true', swarmFile)],
  convert: [10, 'services', command(convertLine, (n) => inProject(inputs.composeProject(n)), [0, 1])],
  'convert-files': [20, 'mounted files', command(convertLine, (n) => inProject(inputs.composeProject(5, n)), [0, 1])],
  'convert-variables': [
    100,
    'variables',
    command(convertLine, (n) => inProject({ ...inputs.composeProject(5), 'app.env': inputs.envFile(n) }), [0, 1]),
  ],
  'convert-download': [10, 'services', call(inputs.composeProject, download)],
  rehearse: [4, 'services', command('rehearse *', stackFile, [0, 1])],
  'rehearse-changes': [15, 'services', command('rehearse --changes *', stackFile, [0, 1])],
  test: [20, 'blocks', command('test *', (n) => ({ 'page.md': inputs.docsPage(n) }))],
  replay: [20, 'commands', command('replay *', (n) => ({ 'recording.json': inputs.recording(n) }))],
  grade: [2, 'hand-ins', command('grade *', handIns)],
  'prove-markdown': [3, 'steps', command('prove *', (n) => ({ 'one.lab.md': inputs.markdownLab(n) }))],
  'prove-json': [3, 'steps', command('prove *', (n) => ({ 'one.json': inputs.exercise(n) }))],
  'prove-pages': [3, 'pages', command('prove .', (n) => ({ ...exercises(n), ...pages(n) }))],
  'prove-course': [3, 'lessons', command('prove', inputs.course)],
  build: [3, 'lessons', command('build', inputs.course)],
  embed: [3, 'labs', command('embed static', labFiles)],
  'scorm-course': [3, 'lessons', command('scorm . out.zip', inputs.course)],
  'scorm-json': [3, 'exercises', command('scorm . out.zip', exercises)],
  'library-run': [20, 'commands', call(() => createLab(), runAll)],
  'library-advance': [
    1,
    'hours',
    call(
      () => inputs.labWithStack(5),
      (lab, n) => lab.advance(3600 * n),
    ),
  ],
  'library-wait': [10, 'services', call(inputs.labWithStack, loseNode)],
  'library-why': [
    10,
    'services',
    call(
      (n) => inputs.labWithStack(n).then(loseNode),
      (lab) => lab.why('shop_s0'),
    ),
  ],
  'library-replay': [
    20,
    'commands',
    call(
      (n) => runAll(createLab(), n),
      (lab) => replayLab(lab.script()),
    ),
  ],
  'library-serve': [10, 'services', call(inputs.labWithStack, listTasks)],
  'share-link': [
    40,
    'commands',
    call(inputs.typedLab, (script) => toText({ script, until: script.lines.at(-1)!.at }).then(fromText)),
  ],
  'share-secrets': [40, 'commands', call(inputs.typedLab, (script) => secretsInLab(script))],
  'share-secrets-saved': [10, 'services', call(inputs.editedLab, (script) => secretsInLab(script))],
  'class-board': [20, 'learners', call(teacherOf, (ask) => ask('board', {}))],
  'class-gradebook': [20, 'learners', call(teacherOf, (ask) => ask('gradebook', {}))],
  'class-roster': [25, 'learners', call(teacherOf, (ask, n) => ask('roster', { people: people(n), preview: false }))],
  'class-export': [5, 'learners', call(teacherOf, (ask) => exportClass(ask))],
  'class-import': [
    5,
    'learners',
    call(
      (n) => teacherOf(n).then(exportClass),
      (file) => importClass(classServer().post, file),
    ),
  ],
  'class-queue': [2, 'learners', call(ungraded, (queue) => queue.drain())],
  'class-delete': [20, 'learners', call(teacherOf, (ask) => ask('delete', {}))],
};

const { positionals: names } = parseArgs({ allowPositionals: true });
const unknown = names.find((name) => !Object.keys(rows).some((row) => row.startsWith(name)));
if (unknown !== undefined)
  throw new Error(`No row begins with "${unknown}". Choose from: ${Object.keys(rows).join(', ')}`);

const seconds = (time: number): string => `${(time / 1000).toFixed(2)} s`.padStart(9);
for (const [name, [size, unit, measure]] of Object.entries(rows)) {
  if (names.length > 0 && !names.some((each) => name.startsWith(each))) continue;
  const [small, large] = [await measure(size), await measure(10 * size)];
  const title = name.padEnd(21) + `${size} and ${10 * size} ${unit}`.padEnd(26);
  console.log(`${title}${seconds(small)}${seconds(large)}${(large / small).toFixed(1).padStart(7)} times`);
}
