import { networkInterfaces } from 'node:os';
import { renderUnicodeCompact } from 'uqr';
import { createClassServer } from '../../features/classroom/server/http.ts';
import { Classes } from '../../features/classroom/server/classes.ts';
import { ErrorLog } from '../../features/classroom/server/error-log.ts';
import { Watchers } from '../../features/classroom/server/watchers.ts';
import { GradingQueue } from '../../features/classroom/server/marks/grading-queue.ts';
import { LtiTool } from '../../features/classroom/server/lti/tool.ts';
import { ownPassword } from '../../features/classroom/server/operator.ts';
import { terminalText } from '../../text/escape.ts';
import { longestTerm } from '../../features/classroom/model/term.ts';
import type { PublishedLesson } from '../../lessons/formats/data.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { openBrowser } from './start.ts';
import { serveSite } from '../shared/site-server.ts';
import { endWhenTold } from '../../cli/shutdown.ts';
import { fail, readOptions, wholeOf } from '../../cli/options.ts';
import { ProgressLine } from '../../cli/progress-line.ts';
import { packageVersion } from '../../cli/package-folder.ts';
import { GradingThreads } from '../../features/classroom/cli/grading-thread.ts';
import { lessonFinder } from '../../features/classroom/cli/lesson-finder.ts';
import { backUp, openDatabase, readAddress, readPassword } from '../../features/classroom/cli/server-options.ts';

const usage = `usage: swarmbox class [OPTIONS]
  Hosts a class: learners join with a link, and the teacher sees everyone's cluster live.
  --course C     serve your own course from the folder C
  --port P       port to listen on (default: 4321)
  --host H       address to listen on (default: 0.0.0.0, all interfaces)
  --database D   a SQLite file, created if needed (default: swarmbox-class.db), or postgres://USER:PASSWORD@HOST/NAME
  --address URL  the address at which learners reach the server, for links and QR codes (default: its IP address)
  --password-file FILE
                 the password for creating classes (default: the server makes one, and prints a link with it)
  --max-days N   how many days ahead teachers can set a class's last day (default: 366, the most)
  --retention-days N
                 delete each class N days after it has ended (default: keep it until its teacher deletes it)
  --keep-expired don't delete classes whose date has come, so that you can rescue one from a backup
  --backup FILE  copy the SQLite database to FILE and exit; this is safe while a server is using it
  --proxy        trust X-Forwarded-For, when running behind a reverse proxy
  --open         open the teacher's page in your browser
  --rehearse N   start a class with N simulated learners, so you can try out the board
  --lesson L     the lesson they work on (default: service-modes, or your course's first lesson)`;

const { values } = readOptions(usage, {
  options: {
    course: { type: 'string' },
    port: { type: 'string', default: '4321' },
    host: { type: 'string', default: '0.0.0.0' },
    database: { type: 'string', default: 'swarmbox-class.db' },
    address: { type: 'string' },
    'password-file': { type: 'string' },
    'max-days': { type: 'string', default: String(longestTerm) },
    'retention-days': { type: 'string' },
    'keep-expired': { type: 'boolean', default: false },
    backup: { type: 'string' },
    proxy: { type: 'boolean', default: false },
    open: { type: 'boolean', default: false },
    rehearse: { type: 'string', default: '0' },
    lesson: { type: 'string' },
  },
});

/** Milliseconds between two looks for classes to delete, and for work to grade or scores to send. */
const [sweepEvery, gradeEvery] = [60_000, 1_000];

/** The address by which other devices in the room reach this machine, as far as the program can find out. */
function addressInRoom(): string {
  const all = Object.values(networkInterfaces()).flatMap((each) => each ?? []);
  return all.find(({ family, internal }) => family === 'IPv4' && !internal)?.address ?? 'localhost';
}

/** The course to teach. Its first language is the default, and `build` returns its site's folder unless that is ours. */
async function openCourse(path: string | undefined): Promise<{
  languages: readonly string[];
  lessons: ReadonlyMap<string, () => Promise<Lesson>>;
  challenges: readonly string[];
  title: string;
  published?: ReadonlyMap<string, PublishedLesson>;
  build: () => Promise<string | undefined>;
}> {
  if (path === undefined) {
    const ours = await import('../../course/loaders.ts');
    const loaders = Object.entries(ours.lessons);
    const lessons = new Map(loaders.map(([id, load]) => [id, async () => (await load()).default]));
    const challenges = Object.keys(ours.challenges);
    return { languages: ['en', 'ko'], lessons, challenges, title: 'Swarmbox', build: () => Promise.resolve(undefined) };
  }
  const progress = new ProgressLine();
  progress.show('Reading the course');
  const { buildForServing, readCourse } = await import('../shared/own-course.ts');
  const editions = await readCourse(path, { isForClass: true });
  const { languages, lessons, challenges, title, published, isBuiltIn } = editions.course;
  return {
    languages: languages.includes('en') ? [...new Set(['en', ...languages])] : languages,
    lessons: new Map(lessons.map((lesson) => [lesson.id, () => Promise.resolve(lesson)])),
    challenges: challenges.map(({ id }) => id),
    title: title.en,
    ...(!isBuiltIn && { published }),
    build: () => buildForServing(path, editions, progress),
  };
}

if (values.backup !== undefined) {
  await backUp(values.database, values.backup);
  process.exit(0);
}

const chosenPassword = values['password-file'] === undefined ? undefined : readPassword(values['password-file']);
const publicAddress = values.address === undefined ? undefined : readAddress(values.address);
const port = wholeOf('port', values.port, 0, 65_535);
const simulated = wholeOf('rehearse', values.rehearse, 0, 40);
const maxDays = wholeOf('max-days', values['max-days'], 1, longestTerm);
const retention = values['retention-days'];
const retentionDays = retention === undefined ? undefined : wholeOf('retention-days', retention, 1, 36_500);
const { languages, lessons, challenges, title, published, build } = await openCourse(values.course);
const ids = [...lessons.keys()];
const rehearsedId = values.lesson ?? (values.course === undefined ? 'service-modes' : ids[0]!);
const rehearsed = lessons.get(rehearsedId) ?? fail(`Unknown lesson "${rehearsedId}". Choose from: ${ids.join(', ')}`);
const folder = await build();
const report = (line: string): void => void process.stderr.write(`${new Date().toISOString()} ${line}\n`);
const log = new ErrorLog(report);
const database = log.watch(await openDatabase(values.database));
const password = chosenPassword ?? (await ownPassword(database));
const classes = new Classes(database, Date.now, {
  maxDays,
  retentionDays,
  findLesson: lessonFinder(published),
  onDelete: ({ code, learners, reason }) => report(`Deleted class ${code} (learners: ${learners}) because ${reason}`),
});
const lti = new LtiTool(classes, {
  languages,
  catalog: async () => {
    const found = await Promise.all([...ids, ...challenges].map(classes.findLesson));
    return { title, lessons: found.filter((each) => each !== undefined), hasShifts: !published };
  },
  report: (line) => report(terminalText(line)),
});
/** Its address is known once the server listens. */
const site: { address?: string } = {};
const server = createClassServer({
  password,
  lti,
  classes,
  watchers: new Watchers(classes, database),
  address: () => site.address,
  languages,
  behindProxy: values.proxy,
  onError: (error: unknown) => log.requestFailed(error),
});
endWhenTold(async () => {
  await server.close();
  await database.close();
});
const listening = await serveSite({ port, host: values.host, folder }, server.handle);
const host = values.host === '0.0.0.0' || values.host === '::' ? addressInRoom() : values.host;
const local = `http://${host.includes(':') ? `[${host}]` : host}:${listening}`;
const address = publicAddress ?? local;
site.address = address;
// A password that the operator has chosen may be in use elsewhere, so it stays out of the log.
const teachersLink = (language: string): string =>
  `${address}/${language}/teach/${chosenPassword === undefined ? `#password=${password}` : ''}`;
process.stdout.write(`${renderUnicodeCompact(address)}

Swarmbox   ${packageVersion()}
Learners   ${address}
Teachers   ${languages.map(teachersLink).join('\n           ')}
(Ctrl-C ends it; learners' progress stays in the database)
`);
if (simulated > 0) {
  const { simulateClass } = await import('../../features/classroom/model/simulated-learners.ts');
  const lesson = await rehearsed();
  const { code, key } = await simulateClass(lesson, simulated, `${local}/`, password);
  process.stdout.write(`Rehearsal  ${address}/${languages[0]}/board/#${code}.${key}\n`);
} else if (values.open) openBrowser(teachersLink(languages[0]!));

// The log already has the database's errors, and the next sweep tries again.
const sweep = (): void => void classes.sweep().catch(() => undefined);
if (!values['keep-expired']) {
  sweep();
  setInterval(sweep, sweepEvery);
}

const threads = new GradingThreads(published);
const grading = new GradingQueue(database, (job, signal) =>
  threads.grade(job, signal).catch((error: unknown) => {
    if (!signal.aborted)
      report(`Couldn't grade ${job.item}/${job.part}, and will try again within an hour: ${String(error)}`);
    throw error;
  }),
);
setInterval(() => void grading.drain().catch(() => undefined), gradeEvery);
setInterval(() => void lti.scores.work().catch(() => undefined), gradeEvery);
