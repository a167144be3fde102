import { zipSync, type Zippable } from 'fflate';
import { formerIds } from '../../lessons/model/revisions.ts';
import { readExercise } from '../../lessons/formats/exercise/index.ts';
import { mistakeLine } from '../../validation/mistake.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import type { LessonText } from '../../ui/embedded/lesson-text.ts';
import { fill, type Locale } from '../../ui/words/index.ts';
import { scormWords } from '../../ui/words/sections/scorm.ts';
import { exerciseFragment } from '../../sharing/exercise-address.ts';
import { withoutSite } from '../build/without-site.ts';
import { launchQuery } from './course-page.ts';
import { fitsOneActivity, type CourseLesson } from './course-record.ts';
import { manifest, type PackageName } from './manifest.ts';
import { activityTitle, escapeTitle, identifierOf, pageOf, slugOf } from './names.ts';
import type { PackagePage } from './player.ts';

/*
 * Makes course packages: lessons and exercises as embedded labs, with a script that reports the learner's progress to a learning
 * system. They use SCORM 1.2 for learning systems, and are plain pages for any web server. The site's pages and `npm
 * run build:scorm` make them from the built site.
 */

/** The folder of embedded labs, both on the site and in a package. */
const folder = 'embed/v1/';
/** The files that all lessons need. */
const shared = [
  'emulator.js',
  'frame.js',
  'lab.js',
  'why.js',
  'diagrams.js',
  'editor.js',
  'frame.css',
  'lab.css',
  'lesson.css',
  'player.js',
];
/** The files that exercises need besides. */
const forExercises = ['exercise.js', 'recorded.js'];
/** Packages contain no fonts: the reader's system has some. */
const fonts = 'fonts.css';

const text = new TextEncoder();

/** A lesson or challenge of the site, or an exercise of one's own with its JSON text. */
export type Packed = Lesson & { readonly exercise?: string };

/**
 * An exercise for a package.
 *
 * @param name from which its pages get their names
 * @param others the package's earlier exercises, whose names are taken
 * @throws Error with one line for each mistake
 */
export function packedExercise(json: string, name: string, others: readonly Packed[] = []): Packed {
  const read = readExercise(json);
  if ('mistakes' in read) throw new Error(read.mistakes.map((each) => mistakeLine(each)).join('\n'));
  const slug = slugOf(name) || 'exercise';
  let id = slug;
  for (let n = others.length + 1; others.some((other) => other.id === id); n++) id = `${slug}-${n}`;
  return { ...read.lesson, id, exercise: json };
}

/** The frame's file, below the folder of embedded labs: all exercises share one. */
const frameOf = ({ id, exercise }: Packed, locale: Locale): string =>
  `${locale}/${exercise === undefined ? `${id}/` : ''}index.html`;

function scriptsOf({ id, kind, exercise }: Packed, locale: Locale): string[] {
  if (exercise !== undefined) return forExercises;
  // A challenge's own script has all its text.
  return [
    `lessons/${id}.js`,
    ...(kind === 'challenge' ? [] : [`texts/${id}.js`, `texts/${locale}/${id}.js`, 'reader.js']),
  ];
}

/** @param script the lesson's `texts/LESSON.js`, which names what its experiments need */
function experimentsOf({ id }: Packed, locale: Locale, script: Uint8Array | undefined) {
  const source = new TextDecoder().decode(script);
  if (!source.includes('"experimentFiles"')) return { frames: [], files: [] };
  const { experiments, experimentFiles = [] } = JSON.parse(source.slice(source.indexOf('=') + 1)) as LessonText;
  const frames = Object.keys(experiments?.[locale] ?? {}).map((name) => `${locale}/${id}/${name}/index.html`);
  return { frames, files: frames.length > 0 ? ['figure.js', 'figure.css', ...experimentFiles] : [] };
}

const asCourseLesson = (lesson: Packed): CourseLesson => ({
  id: lesson.id,
  steps: [
    ...new Set([
      ...lesson.steps.flatMap((step) => [step.id, ...formerIds(lesson, step)]),
      ...(lesson.revisions ?? []).flat(),
    ]),
  ],
});

/** The list of a course's lessons, and the way to the next one. */
function navigation(lesson: Packed, course: readonly Packed[], locale: Locale): string {
  const w = scormWords[locale];
  const at = course.indexOf(lesson);
  const next = course[at + 1];
  const items = course.map((each) => {
    const current = each === lesson ? ' aria-current="page"' : '';
    return `<li><a href="${pageOf(each)}"${current}>${escapeTitle(activityTitle(each, locale))}</a> <span></span>`;
  });
  return `<nav aria-label="${w.contents}">
  <details><summary>${w.contents} (${at + 1}/${course.length})</summary><ol>${items.join('')}</ol></details>
  ${next ? `<a href="${pageOf(next)}">${fill(w.next, { title: escapeTitle(next.title[locale]) })}</a>` : ''}
</nav>
`;
}

/**
 * The page of a lesson: its frame, as large as the window.
 * @param course the lessons with which it shares an activity
 */
async function page(lesson: Packed, locale: Locale, course: readonly Packed[] | undefined): Promise<string> {
  const { title, steps, revisions, exercise, project } = lesson;
  const replacements = steps.flatMap((step) => formerIds(lesson, step).map((id) => [id, step.id] as const));
  const about: PackagePage = {
    steps: steps.map((step) => step.id),
    unchecked: steps.filter(({ checks }) => checks.length === 0).map((step) => step.id),
    ...(revisions && { revisions }),
    ...(replacements.length > 0 && { replacements: Object.fromEntries(replacements) }),
    ...(project && { project: lesson.id }),
    ...(course && { course: { lessons: course.map(({ id }) => id), lesson: asCourseLesson(lesson) } }),
    frame: folder + frameOf(lesson, locale),
    ...(exercise === undefined ? {} : { exercise: await exerciseFragment(exercise) }),
  };
  const w = scormWords[locale];
  const signIn = `<a href="" target="_top">${w.signIn}</a>`;
  return `<!doctype html>
<html lang="${locale}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeTitle(title[locale])}</title>
<style>
  html, body { height: 100%; margin: 0; display: flex; flex-direction: column; font: 13px/1.4 system-ui, sans-serif; color-scheme: light dark }
  iframe { flex: 1; width: 100%; border: 0 }
  p { margin: 0; padding: 6px 12px; word-break: keep-all }
  a { color: inherit; font-weight: 600; white-space: nowrap }
  nav { display: flex; gap: 12px; justify-content: space-between; align-items: start; padding: 0 12px; border-bottom: 1px solid #8886 }
  nav > a { min-width: 0; overflow: hidden; text-overflow: ellipsis }
  nav > a, summary { padding: 8px 0; cursor: pointer; white-space: nowrap }
  ol { max-height: 50vh; overflow-y: auto; margin: 0 0 8px; padding-left: 2.5em }
  li a { display: inline-block; padding: 4px 0; font-weight: 400; white-space: normal }
  li a[aria-current] { font-weight: 700 }
  [role=status] { background: #eff4f6; color: #152026 }
  [role=alert], [role=note] { background: #fdefd7; color: #854c0a }
  @media (prefers-color-scheme: dark) {
    [role=status] { background: #152026; color: #e7eef1 }
    [role=alert], [role=note] { background: #37240e; color: #f3b35f }
  }
</style>
${course ? navigation(lesson, course, locale) : ''}${project ? `<p role="note">${w.sameBrowser}</p>\n` : ''}<div role="status" id="record">
  <p id="recorded" hidden>${fill(w.recorded, { all: steps.length })}</p>
  <p id="completed" hidden>${w.completed}</p>
</div>
<p id="unrecorded" hidden>${w.unrecorded}</p>
<p role="alert" id="other-learner" hidden>${w.otherLearner}</p>
<div role="alert">
  <p id="kept" hidden>${w.kept}</p>
  <p id="unsaved" hidden>${w.unsaved}</p>
  <p id="signed-out-kept" hidden>${w.signedOutKept} ${signIn}</p>
  <p id="signed-out-unsaved" hidden>${w.signedOutUnsaved} ${signIn}</p>
</div>
<iframe title="${escapeTitle(title[locale])}" allow="clipboard-write"></iframe>
<script type="application/json" id="package">${JSON.stringify(about).replaceAll('<', '\\u003c')}</script>
<script src="${folder}player.js"></script>
</html>
`;
}

function nameOf(lessons: readonly Packed[], locale: Locale, title: string | undefined): PackageName {
  if (title !== undefined) return { id: identifierOf(title), title };
  const [only] = lessons;
  if (only && lessons.length === 1) return { id: only.id, title: only.title[locale] };
  return { id: 'course', title: scormWords[locale].course };
}

export class CourseTooLargeError extends Error {
  constructor() {
    super("These lessons don't fit into the record of one activity. Package fewer of them, or add --separate.");
  }
}

/**
 * Makes a package of one or more lessons, challenges or exercises.
 *
 * @param read reads a file of the built site, by its path below `embed/v1/`
 * @param title by default that of the only lesson, or of the built-in course
 * @param separate whether each lesson is an activity of its own, with its own score
 * @throws CourseTooLargeError
 */
export async function makePackage(
  lessons: readonly Packed[],
  locale: Locale,
  read: (file: string) => Promise<Uint8Array>,
  title?: string,
  separate = false,
): Promise<Uint8Array> {
  const course = lessons.length > 1 && !separate ? lessons : undefined;
  if (course && !fitsOneActivity(course.map(asCourseLesson))) throw new CourseTooLargeError();
  const [first] = lessons;
  const files: Zippable = {};
  for (const file of new Set([...shared, ...lessons.flatMap((each) => scriptsOf(each, locale))]))
    files[folder + file] = await read(file);
  files[folder + fonts] = text.encode('');
  for (const lesson of lessons) {
    const experiments = experimentsOf(
      lesson,
      locale,
      files[`${folder}texts/${lesson.id}.js`] as Uint8Array | undefined,
    );
    for (const file of experiments.files) files[folder + file] ??= await read(file);
    for (const frame of [frameOf(lesson, locale), ...experiments.frames])
      files[folder + frame] = text.encode(withoutSite(new TextDecoder().decode(await read(frame))));
    files[pageOf(lesson)] = text.encode(await page(lesson, locale, course));
  }
  const name = nameOf(lessons, locale, title);
  const activities = course
    ? [{ id: name.id, title: name.title, page: 'index.html' }]
    : lessons.map((lesson) => ({ id: lesson.id, title: activityTitle(lesson, locale), page: pageOf(lesson) }));
  files['imsmanifest.xml'] = text.encode(manifest(name, activities, locale, Object.keys(files)));
  // It's also the page that a web server shows for the folder, where there is no learning system.
  const start = `${pageOf(first!)}${course ? `?${launchQuery}` : ''}`;
  files['index.html'] = text.encode(`<!doctype html><meta http-equiv="refresh" content="0; url=${start}">`);
  // `zipSync` works in this thread: the site's policy forbids workers from a Blob. The fixed time makes packages of the
  // same site equal.
  return zipSync(files, { mtime: new Date(2026, 0, 1) });
}
