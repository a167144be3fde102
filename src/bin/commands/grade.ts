import { readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { fail, readOptions } from '../../cli/options.ts';
import { ProgressLine } from '../../cli/progress-line.ts';
import { textOfFile } from '../../text/text-file.ts';
import { terminalText } from '../../text/escape.ts';
import { generatorVersion } from '../../features/on-call/model/id.ts';
import { maxShiftFile, readShiftFile, type ShiftHandIn } from '../../features/on-call/model/shift/hand-in.ts';
import { parseShiftId, type ShiftId } from '../../features/on-call/model/shift/id.ts';
import type { ShiftMarks } from '../../features/on-call/model/shift/marks.ts';
import { isOrdinary } from '../../features/on-call/model/shift/verdict.ts';
import { maxFile, readHandIn, type ReceivedFile } from '../../features/classroom/model/hand-in-file.ts';
import {
  csvReport,
  jsonReport,
  textReport,
  type LessonMarks,
  type Unreadable,
} from '../../features/classroom/cli/grade-report.ts';
import { fileThreads, gradeFile, type FileJob, type GradedFile } from '../../features/classroom/cli/file-threads.ts';
import { Pool } from '../../threads/pool.ts';

/** A thread has to load and warm up the emulator, which takes about as long as grading this many files. */
const filesPerThread = 3;

const usage = `usage: swarmbox grade [OPTIONS] FILE …
  Grades the hand-in files of lessons, challenges and on-call shifts by replaying them. Each step or incident that the
  replay solves earns one mark. See docs/reference/incidents.md.
  --shift ID       the shift that you set, as its ID (2-medium-3-4127) or its link; other shifts earn no marks
  --course FOLDER  the course that the lessons are from, if it's your own
  --json           print JSON instead of a table
  --csv            print CSV instead of a table; grade lessons and shifts separately for this
  Exit status: 0 if every file was graded, whatever its marks; 1 if some work was rejected or couldn't be replayed;
  2 if an option is wrong or a file can't be read. The other files are still graded.`;

const { values, positionals } = readOptions(usage, {
  allowPositionals: true,
  options: {
    shift: { type: 'string' },
    course: { type: 'string' },
    json: { type: 'boolean', default: false },
    csv: { type: 'boolean', default: false },
  },
});
if (positionals.length === 0) fail(usage);
if (values.json && values.csv) fail('Choose either --json or --csv.');
const required = values.shift === undefined ? undefined : shiftOption(values.shift);
const progress = new ProgressLine();
const published = await lessonsOf(values.course);

function shiftOption(text: string): ShiftId {
  const shift = parseShiftId(text.replace(/^.*#shift=/s, ''));
  if (shift === 'newer')
    return fail(
      `--shift ${text} needs a newer release of Swarmbox. This one has version ${generatorVersion} of the incident generator.`,
    );
  if (shift !== 'malformed') return shift;
  return fail(`--shift must be a shift's ID, such as 2-medium-3-4127, or its link, not ${JSON.stringify(text)}`);
}

async function lessonsOf(folder: string | undefined): Promise<FileJob['published']> {
  if (folder === undefined) return undefined;
  progress.show('Reading the course');
  const { readCourse } = await import('../shared/own-course.ts');
  const { course } = await readCourse(folder, { isForClass: true });
  return course.isBuiltIn ? undefined : course.published;
}

/** Returns the hand-in, or the reason why the file can't be graded. */
function read(file: string): ShiftHandIn | ReceivedFile | string {
  const notHandIn = required ? "This isn't a shift's hand-in file." : "This isn't a hand-in file.";
  try {
    const stats = statSync(file, { throwIfNoEntry: false });
    if (!stats) return "This file doesn't exist.";
    if (!stats.isFile())
      return stats.isDirectory() ? 'This is a folder. Name the files in it.' : "This isn't a regular file.";
    if (stats.size > maxShiftFile) return `This file is larger than ${maxShiftFile / 1e6} MB.`;
    const bytes = readFileSync(file);
    const shift = readShiftFile(bytes);
    if (shift === 'newer') return 'A newer release of Swarmbox saved this file. Upgrade to grade it.';
    if (shift === 'damaged') return 'This file is so damaged that it no longer names its shift.';
    if (shift || required) return shift ?? notHandIn;
    if (stats.size > maxFile) return `A lesson's hand-in file can't be larger than ${maxFile / 1e6} MB.`;
    return readHandIn(textOfFile(bytes)) ?? notHandIn;
  } catch (error) {
    return (error as Error).message;
  }
}

const handIns = [...new Set(positionals)].map((file) => ({ file, handIn: read(file) }));
// The two kinds have different columns.
const isCsvOfShifts = values.csv && handIns.some(({ handIn }) => typeof handIn === 'object' && 'shift' in handIn);
const threads = { ...fileThreads, count: Math.min(fileThreads.count, Math.floor(handIns.length / filesPerThread)) };
const pool = new Pool(gradeFile, threads.count > 1 ? threads : undefined);

async function grade(file: string, handIn: ReturnType<typeof read>): Promise<GradedFile> {
  if (typeof handIn === 'string') return { file, error: handIn };
  if (isCsvOfShifts && !('shift' in handIn)) return { file, error: 'With --csv, grade lessons and shifts separately.' };
  return pool.run({ file, handIn, required, published });
}

const report = { shifts: [] as ShiftMarks[], lessons: [] as LessonMarks[], unreadable: [] as Unreadable[] };
const begun = handIns.map(({ file, handIn }) => ({ file, grading: grade(file, handIn) }));
for (const [done, { file, grading }] of begun.entries()) {
  progress.show(`Grading ${basename(file)}`, { done, total: begun.length });
  const graded = await grading;
  if ('shift' in graded) report.shifts.push(graded);
  else if ('lesson' in graded) report.lessons.push(graded);
  else report.unreadable.push(graded);
}
pool.close();
progress.clear();

process.stdout.write((values.json ? jsonReport : values.csv ? csvReport : textReport)(report));
for (const { file, error } of report.unreadable) process.stderr.write(`${terminalText(`${file}: ${error}`)}\n`);

const hasRejections =
  report.shifts.some(({ grades }) => grades.some((each) => !isOrdinary(each!.verdict))) ||
  report.lessons.some(({ state }) => state !== 'checked');
process.exitCode = report.unreadable.length > 0 ? 2 : hasRejections ? 1 : 0;
