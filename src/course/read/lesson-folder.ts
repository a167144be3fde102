import { readPage } from '../../blocks/machines.ts';
import type { CheckCall } from '../../lessons/checks/call.ts';
import type { ExperimentSpec } from '../../lessons/experiments/types.ts';
import type { LessonData } from '../../lessons/formats/data.ts';
import type { Language } from '../../i18n/text.ts';
import type { Topology } from '../../lab/index.ts';
import { fileWrites, hostNames, type CourseLab } from '../../lessons/model/course-lab.ts';
import type { LessonDocument } from '../../lessons/model/document.ts';
import type { Project } from '../../lessons/model/schema.ts';
import { suggest } from '../../text/nearest.ts';
import { hasFile, type Folder } from '../files/folder.ts';
import { SourceFile } from '../files/source-file.ts';
import type { Promises } from '../lab/checks.ts';
import { preludeOf } from '../lab/drills.ts';
import { readFormerChecks } from '../lab/former-checks.ts';
import { readRegistries } from '../lab/course-lab.ts';
import { readRevisions } from '../lab/revisions.ts';
import { readTopology } from '../../lessons/notation/hosts.ts';
import { labFile } from '../lab/lab-file.ts';
import { readExperiment } from '../lab/experiments.ts';
import { identifier } from '../lab/fields.ts';
import { lessonLab, type StepEntry } from '../lab/schemas.ts';
import { topologyFor } from '../markdown/hosts.ts';
import { Mistakes, type Mistake } from '../mistakes.ts';
import { matchExperiments, withFiles } from './experiments.ts';
import { openLab, warnAboutOwnBlocks } from './lab-yaml.ts';
import { shownBlocks } from './shown-commands.ts';
import { mergeStep, type StepContext, type StepSource } from './step.ts';
import { readLessonText, type LessonText } from '../text/lesson-text.ts';
import { MdxFile, type Reference } from '../text/mdx-file.ts';
import { inAllLanguages, requireSameIds } from '../text/merge.ts';
import { mainTextIn, mapLanguages, optionalText, parseTexts, type Translations } from '../text/translations.ts';
import { unreadTexts } from './unread-texts.ts';

/** What a lesson's folder contains, without its tests. */
export interface LessonSource {
  readonly folder: string;
  readonly documents: Translations<LessonDocument>;
  readonly data: LessonData;
  readonly steps: readonly StepSource[];
  readonly experiments: readonly ExperimentSpec[];
  readonly references: readonly Reference[];
  /** What its texts have, and the lesson can't show. */
  readonly warnings: readonly Mistake[];
}

/** What a lesson or challenge can't know from its own folder. */
export interface LessonPlace {
  readonly kind?: 'guide';
  /** Its number, unless `lab.yaml` has one. */
  readonly number: number;
  /** A language to read other than Korean and English: see `parseTexts`. */
  readonly edition?: string | undefined;
  readonly courseLab?: CourseLab | undefined;
  /** The checks of earlier lessons that it may keep, by `LESSON/CHECK`. */
  readonly promises?: Readonly<Record<string, CheckCall>>;
}

const minutesPerStep = 3;

/** @throws CourseError */
export function readLessonFolder(folder: Folder, place: LessonPlace): LessonSource {
  const mistakes = new Mistakes();
  const files = parseTexts(folder, mistakes, place.edition);
  const hasLogic = hasFile(folder, 'lab.ts');

  // Each stage stops at its mistakes, because the next one would only report their consequences.
  const main = files.en.source.name === mainTextIn(folder) ? 'en' : 'ko';
  let yaml = openLab(files[main], mistakes);
  mistakes.throwIfAny();
  let entry = yaml.read(lessonLab);
  // Misspelled fields have been corrected, so they have no consequences.
  let harmless = entry ? mistakes.all.length : 0;
  const page = files.en.markdownBlocks && readPage(files.en.markdownBlocks);
  const inherited = place.courseLab?.start;
  const start =
    entry &&
    (page
      ? topologyFor(page, { text: files.en.source.text, isLab: files[main].isLab }, yaml, entry, inherited)
      : readTopology(yaml, entry, inherited));
  const hosts = start && hostNames(start);
  const texts = readTexts(files, start, main);
  if (files[main].holdsLab && mistakes.all.length === harmless) {
    // The blocks of steps can only be read once the steps are known, and those depend on the hosts.
    yaml = openLab(files[main], mistakes, texts[main].steps);
    entry = yaml.read(lessonLab);
    if (entry) harmless = mistakes.all.length;
    warnAboutOwnBlocks(files[main === 'en' ? 'ko' : 'en'], files[main]);
  } else if (
    entry &&
    !entry.steps &&
    !files[main].holdsLab &&
    [...texts.en.steps.values()].some(({ goal }) => goal !== undefined)
  )
    yaml.report(
      [],
      `${hasFile(folder, 'lab.yaml') ? '"steps"' : 'This file'} is missing. The text's goals need checks.`,
    );
  if (mistakes.all.length > harmless) mistakes.throwIfAny();

  const { number = place.number, minutes = texts.en.minutes, capstone, primer, project, highlights } = entry!;
  const lab = labFile(yaml, folder, hosts!, mistakes, place.edition);
  const setup = lab.actions.read(['setup'], entry!.setup);
  const own = readRegistries(yaml, place.courseLab?.own);
  const steps = mergeSteps(texts, entry!.steps ?? {}, folder.name, {
    ...{ files, lab, hasLogic, hosts: hosts!, logins: own?.logins },
    promises: (reference) => place.promises?.[reference],
    withPrelude: preludeOf(entry!.beforeDrills ?? [], { file: yaml, hosts: hosts!, edition: place.edition }),
    formerChecks: readFormerChecks(folder, texts.en.steps, hosts!, mistakes, place.edition),
  });
  const revisions = readRevisions(lab, entry!, [...texts.en.steps.keys()], place.edition);
  const context = { lesson: folder.name, yaml, files: lab.files, start: start!, own };
  const specs = new Map(
    Object.entries(entry!.experiments ?? {}).map(([id, each]) => [id, readExperiment(id, each, context)]),
  );
  matchExperiments(texts, specs, yaml);
  // Only now is it known which files no action uses.
  const startFiles = [...(place.courseLab?.files ?? []), ...lab.files.rest(hosts!)];
  setup.unshift(...fileWrites(startFiles, hosts!));
  mistakes.throwIfAny();

  const data: LessonData = {
    id: folder.name,
    number,
    title: mapLanguages(texts, ({ title }) => title),
    minutes: minutes ?? minutesPerStep * steps.length,
    ...(capstone && { capstone }),
    ...(primer && { primer }),
    ...(project && { project: project as Project }),
    ...(place.kind && { kind: place.kind }),
    start: start!,
    ...(own && { own }),
    ...(setup.length > 0 && { setup }),
    steps: steps.map((step) => step.data),
    ...revisions,
    ...(main === 'ko' && translatedIdsOf(texts.en, start)),
    ...(highlights && { highlights }),
    ...teachingAids(texts),
  };
  return {
    folder: folder.path,
    documents: mapLanguages(texts, ({ document }) => document),
    data,
    steps,
    experiments: [...specs.values()].map((spec) => withFiles(spec!, startFiles)),
    ...notesOn(files),
  };
}

function notesOn(files: Translations<MdxFile>): Pick<LessonSource, 'references' | 'warnings'> {
  const all = [...new Set(Object.values(files))];
  return {
    references: all.flatMap(({ references }) => references),
    warnings: [...unreadTexts(files.en.source.folder), ...all.flatMap(({ warnings }) => warnings)],
  };
}

/** Headings differ between languages, so the steps of a translation in plain Markdown are matched by their order. */
function readTexts(
  files: Translations<MdxFile>,
  start: Topology | undefined,
  main: Language,
): Translations<LessonText> {
  const original = readLessonText(files[main], { start });
  const options = { start, stepIds: [...original.steps.keys()] };
  const { ko, en } = mapLanguages(files, (file) => (file === files[main] ? original : readLessonText(file, options)));
  const counted = ({ steps: { size } }: LessonText): string => `${size} ${size === 1 ? 'step' : 'steps'}`;
  if (files.ko.isMarkdown && ko.steps.size !== en.steps.size)
    files.ko.report(
      undefined,
      `This text has ${counted(ko)}, but ${files.en.source.nameOnDisk} has ${counted(en)}. Give both the same headings.`,
    );
  return { ko, en };
}

/** The IDs that a Markdown translation's own headings make, where they differ from those that it was given. */
function translatedIdsOf({ file, steps }: LessonText, start: Topology | undefined): Pick<LessonData, 'translatedIds'> {
  if (!file.isMarkdown) return {};
  const alone = new MdxFile(new SourceFile(file.source.folder, file.source.name, new Mistakes()));
  const translatedIds = [...readLessonText(alone, { start }).steps.keys()];
  return translatedIds.join() === [...steps.keys()].join() ? {} : { translatedIds };
}

function mergeSteps(
  texts: Translations<LessonText>,
  entries: Readonly<Record<string, StepEntry>>,
  lesson: string,
  context: StepContext,
): StepSource[] {
  const { files, lab } = context;
  const all = mapLanguages(texts, ({ steps }) => steps);
  const ids = [...all.en.keys()];
  requireSameIds(files, all);
  const misplaced = [...all.ko.values()].find(({ id }, i) => id !== ids[i]);
  if (misplaced && ids.length === all.ko.size && all.en.has(misplaced.id))
    files.ko.report(misplaced.tag, `Put the steps in the same order as in ${files.en.source.nameOnDisk}.`);
  for (const id of Object.keys(entries).filter((each) => !all.en.has(each)))
    lab.yaml.report(
      ['steps', id],
      files.en.isMarkdown ? noHeading(id, all.en) : `The text has no <Step id="${id}">. ${suggest(id, ids)}`,
    );

  const shown = mapLanguages(texts, shownBlocks);
  const steps: StepSource[] = [];
  const promises: Promises = (reference) => context.promises(reference) ?? promisesOf(lesson, steps)[reference];
  for (const { id, tag } of all.en.values()) {
    if (!identifier.safeParse(id).success)
      files.en.report(tag, "A step's id may only have lowercase letters, digits and hyphens.");
    const step = inAllLanguages(all, id);
    if (!step) continue;
    const blocks = mapLanguages(shown, (each) => each.get(id)!);
    steps.push(mergeStep(step, blocks, Object.hasOwn(entries, id) ? entries[id]! : {}, { ...context, promises }));
  }
  return steps;
}

/** The checks that later steps and lessons may keep, by `LESSON/CHECK`. */
export const promisesOf = (lesson: string, steps: readonly StepSource[]): Record<string, CheckCall> =>
  Object.fromEntries(steps.flatMap(({ checksById }) => [...checksById].map(([id, call]) => [`${lesson}/${id}`, call])));

/** The author never wrote these IDs, so each comes with its heading. */
function noHeading(id: string, steps: LessonText['steps']): string {
  const list = [...steps.values()].map((step) => `\n  ${step.id}: ${step.title}`).join('');
  return `No heading has the ID "${id}". The steps are:${list}`;
}

function teachingAids(texts: Translations<LessonText>): Pick<LessonData, 'teacherNotes' | 'review'> {
  const teacherNotes = optionalText(texts, (text) => text.teacherNotes);
  const question = optionalText(texts, ({ review }) => review?.question);
  const answer = optionalText(texts, ({ review }) => review?.answer);
  return { ...(teacherNotes && { teacherNotes }), ...(question && answer && { review: { question, answer } }) };
}
