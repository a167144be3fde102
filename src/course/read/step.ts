import { focusFrom } from '../../lab/details/names.ts';
import type { OwnRegistries } from '../../lab/index.ts';
import { defaultHint } from '../../lessons/model/hints.ts';
import { isQuestion, type CheckCall } from '../../lessons/checks/call.ts';
import type { OutputData, StepData } from '../../lessons/formats/data.ts';
import type { ShownBlock } from '../../lessons/model/schema.ts';
import { languages } from '../../i18n/text.ts';
import type { Promises } from '../lab/checks.ts';
import type { LabFile } from '../lab/lab-file.ts';
import type { StepEntry } from '../lab/schemas.ts';
import { requireSameAgain } from './again.ts';
import { captionBlocks, mergeCaptions } from './captions.ts';
import { areSameCommands, reportDifference, warnAboutLogins } from './command-mistakes.ts';
import { readFaults } from './faults.ts';
import { inLearnersShell, missingRun, shellSetup, solutionOf, type ShownStep } from './shown-commands.ts';
import type { StepText } from '../text/lesson-text.ts';
import type { MdxFile } from '../text/mdx-file.ts';
import { GoalWords, inAllLanguages, mergeQuestion, requireSameIds } from '../text/merge.ts';
import { mapLanguages, optionalText, type Translations } from '../text/translations.ts';
import { readVariants } from './variants.ts';

/** A step as its text and `lab.yaml` define it together. */
export interface StepSource {
  readonly data: StepData;
  /** The checks that have an ID. */
  readonly checksById: ReadonlyMap<string, CheckCall>;
  /** The Run buttons, named files and captions of each language's text. */
  readonly blocks: readonly (readonly ShownBlock[])[];
}

export interface StepContext {
  readonly files: Translations<MdxFile>;
  readonly lab: LabFile;
  readonly hasLogic: boolean;
  readonly hosts: readonly string[];
  readonly logins: OwnRegistries['logins'];
  readonly promises: Promises;
  readonly withPrelude: (check: CheckCall) => CheckCall;
  /** By the steps' IDs. */
  readonly formerChecks: ReadonlyMap<string, StepData['formerChecks']>;
}

export function mergeStep(
  texts: Translations<StepText>,
  shown: Translations<ShownStep>,
  entry: StepEntry,
  context: StepContext,
): StepSource {
  const { files, lab, hasLogic } = context;
  const { id } = texts.en;
  const path = ['steps', id];
  const hasChecks = (entry.checks ?? []).length > 0;
  for (const language of languages) {
    const [file, { tag, title, goal, hints }] = [files[language], texts[language]];
    if (title === '') file.report(tag, 'Give this step a title.');
    if (hasChecks && goal === undefined && !file.isMarkdown)
      file.report(tag, 'Add a <Goal> that says what to achieve in this step.');
    const other = language === 'en' ? 'ko' : 'en';
    const lacks =
      (texts[other].goal !== undefined && goal === undefined && 'Goal') ||
      (texts[other].hints.length > hints.length && 'Hint');
    if (lacks && file.isMarkdown)
      file.warn(
        tag.position?.start.line ?? 1,
        `${files[other].source.nameOnDisk} has a <${lacks}> in this step. Add its translation.`,
      );
    if (!hasChecks && (goal !== undefined || hints.length > 0))
      file.report(
        tag,
        file.holdsLab
          ? 'Add a "yaml step" block with the checks for this step, or remove its <Goal> and <Hint>.'
          : `Add "${id}" with its checks to "steps" in lab.yaml, or remove its <Goal> and <Hint>.`,
      );
  }
  if (!hasChecks && (entry.own || entry.review || entry.variants))
    lab.yaml.report(path, 'A step that learners solve on their own needs checks.');

  const words = new GoalWords(files, texts, hasLogic);
  const checks = lab.checks.readGoal([...path, 'checks'], entry.checks ?? [], words, context.promises);
  words.reportUnused();
  const captions = mergeCaptions(texts, entry, { files, yaml: lab.yaml, hosts: context.hosts, goal: checks });
  const secondHint = optionalText(texts, ({ hints }) => hints[1]);
  const predictions = mergePredictions(texts, context);
  requireSameAgain(texts, files);
  const outputs = readOutputs(texts, entry, context);
  const setup = [
    ...(files.en.isMarkdown ? shellSetup(shown.en, context.hosts[0]!) : []),
    ...lab.actions.read([...path, 'setup'], entry.setup ?? []),
  ];
  const written = entry.solution && lab.actions.read([...path, 'solution'], entry.solution);
  // In MDX, published solutions rely on each command starting in /root.
  const given = written && files.en.isMarkdown ? inLearnersShell(written, shown.en, context.hosts[0]!) : written;
  const hint = optionalText(texts, ({ hints }) => hints[0]);
  const faults = readFaults(texts, entry, setup, context);
  const formerChecks = context.formerChecks.get(id);
  const data: StepData = {
    id,
    ...(entry.was !== undefined && { was: entry.was }),
    ...(entry.own && { own: true }),
    ...(entry.review !== undefined && { review: entry.review }),
    ...(entry.unaided && { unaided: true }),
    ...(entry.diagram && { diagram: entry.diagram }),
    ...(entry.focus && { focus: focusFrom(entry.focus) }),
    ...(captions.length > 0 && { captions }),
    ...(entry.diagnosis !== undefined && { diagnosis: entry.diagnosis }),
    ...(entry.found !== undefined && { found: entry.found }),
    ...(entry.introduces && { introduces: entry.introduces }),
    title: mapLanguages(texts, ({ title }) => title),
    goal: mapLanguages(texts, ({ goal, title }) => goal ?? title),
    ...((entry.setup ?? setup[0]) && { setup }),
    checks: checks.map(({ call }) => context.withPrelude(call)),
    ...(formerChecks && { formerChecks }),
    hint: hint ?? defaultHint,
    ...(!hint && !faults && { hasNoOwnHint: true }),
    ...(secondHint && { secondHint }),
    solution: given ?? shownSolution(texts, shown, hasChecks, context),
    ...faults,
    ...(Object.keys(predictions).length > 0 && { predictions }),
    ...(entry.outputs && { outputs }),
  };
  if (data.solution.length === 0 && !entry.solution && !data.checks.every(isQuestion)) {
    lab.yaml.report(path, `The text of the step "${id}" has no commands, so add its "solution" here.`);
    for (const block of shown.en.blocks) if ('lacksRun' in block) files.en.source.report(block.line, missingRun);
  }
  const checksById = new Map(checks.flatMap((check) => (check.id === undefined ? [] : [[check.id, check.call]])));
  const text = languages.flatMap((language) => texts[language].document.body);
  const variants = entry.variants && readVariants(entry.variants, data, text, lab.yaml);
  const { ko, en } = mapLanguages(shown, ({ blocks }, language) => [
    ...blocks,
    ...captionBlocks(texts[language], files[language]),
  ]);
  return {
    data: { ...data, ...(variants && { variants }) },
    checksById,
    blocks: files.ko === files.en ? [en] : [en, ko],
  };
}

/** The commands before `<Afterwards>`, which are the step's solution unless `lab.yaml` gives another. */
function shownSolution(
  texts: Translations<StepText>,
  shown: Translations<ShownStep>,
  hasChecks: boolean,
  { files, logins }: StepContext,
): StepData['solution'] {
  const commands = mapLanguages(shown, ({ blocks }) =>
    solutionOf(blocks, hasChecks && !files.en.isMarkdown, hasChecks, logins),
  );
  if (!areSameCommands(commands.ko, commands.en)) reportDifference(shown, files, texts.ko.tag);
  for (const language of files.ko === files.en ? (['en'] as const) : languages)
    warnAboutLogins(shown[language].blocks, files[language], logins);
  return commands.en;
}

function mergePredictions(texts: Translations<StepText>, { files, hasLogic }: StepContext) {
  const all = mapLanguages(texts, ({ predictions }) => predictions);
  requireSameIds(files, all);
  const merged = [...all.en.keys()].flatMap((id) => {
    const question = inAllLanguages(all, id);
    return question ? [[id, mergeQuestion(files, question, hasLogic)] as const] : [];
  });
  return Object.fromEntries(merged);
}

function readOutputs(texts: Translations<StepText>, entry: StepEntry, { files, lab }: StepContext) {
  const outputs = new Map(Object.entries(entry.outputs ?? {}));
  for (const language of languages)
    for (const { of, tag } of texts[language].outputs)
      if (!outputs.has(of))
        files[language].report(tag, `Add "${of}" to this step's outputs in ${files.en.stepFields}.`);
  const sources = [...outputs].map(([name, { at, keep, mark, columns, ...command }]): [string, OutputData] => [
    name,
    {
      run: lab.actions.command(['steps', texts.en.id, 'outputs', name], command),
      ...(at && { at }),
      ...(keep && { keep }),
      ...(mark && { mark }),
      ...(columns && { columns }),
    },
  ]);
  return Object.fromEntries(sources);
}
