import { focusFrom } from '../../lab/details/names.ts';
import type { CheckCall } from '../../lessons/checks/index.ts';
import type { ChallengeData } from '../../lessons/formats/data.ts';
import { fileWrites, hostNames } from '../../lessons/model/course-lab.ts';
import { languages } from '../../i18n/text.ts';
import type { Folder } from '../files/folder.ts';
import { readRegistries } from '../lab/course-lab.ts';
import { readTopology } from '../../lessons/notation/hosts.ts';
import { labFile, openYaml } from '../lab/lab-file.ts';
import { challengeLab } from '../lab/schemas.ts';
import type { LessonPlace } from './lesson-folder.ts';
import { Mistakes, type Mistake } from '../mistakes.ts';
import { readChallengeText } from '../text/challenge-text.ts';
import { GoalWords } from '../text/merge.ts';
import { mapLanguages, parseTexts } from '../text/translations.ts';
import { unreadTexts } from './unread-texts.ts';

/** What a challenge's folder contains, without its tests. */
export interface ChallengeSource {
  readonly folder: string;
  readonly data: ChallengeData;
  /** The checks that have an ID. */
  readonly checksById: ReadonlyMap<string, CheckCall>;
  readonly warnings: readonly Mistake[];
}

/** @throws CourseError */
export function readChallengeFolder(folder: Folder, place: LessonPlace): ChallengeSource {
  const { edition, courseLab } = place;
  const mistakes = new Mistakes();
  const files = parseTexts(folder, mistakes, edition);
  const yaml = openYaml(folder, 'lab.yaml', mistakes);
  mistakes.throwIfAny();
  const texts = mapLanguages(files, readChallengeText);
  const hasSoundText = mistakes.all.length === 0;
  const entry = yaml.read(challengeLab);
  if (!entry || !hasSoundText) mistakes.throwIfAny();

  const { number = place.number, after, stars, diagnosisStep, diagram, focus, solutions } = entry!;
  const start = readTopology(yaml, entry!, courseLab?.start);
  const hosts = hostNames(start);
  const lab = labFile(yaml, folder, hosts, mistakes);
  const words = new GoalWords(files, texts, false);
  const checks = lab.checks.readGoal(['checks'], entry!.checks, words);
  words.reportUnused();
  const ways = Object.entries(solutions).map(([id, actions]) => {
    if (languages.some((language) => !texts[language].solutions.has(id)))
      yaml.report(['solutions', id], `Name this solution in each language: <Solution id="${id}">…</Solution>.`);
    const name = mapLanguages(texts, (text) => text.solutions.get(id)?.text ?? '');
    return { name, actions: lab.actions.read(['solutions', id], actions) };
  });
  if (ways.length === 0) yaml.report(['solutions'], 'A challenge needs at least one solution.');
  const setup = lab.actions.read(['setup'], entry!.setup);
  setup.unshift(...fileWrites([...(courseLab?.files ?? []), ...lab.files.rest(hosts)], hosts));
  const own = readRegistries(yaml, courseLab?.own);
  mistakes.throwIfAny();

  const data: ChallengeData = {
    id: folder.name,
    number,
    after,
    stars,
    title: mapLanguages(texts, ({ title }) => title),
    symptom: mapLanguages(texts, ({ symptom }) => symptom),
    goal: mapLanguages(texts, ({ goal }) => goal),
    start,
    ...(own && { own }),
    setup,
    checks: checks.map(({ call }) => call),
    ...(diagram && { diagram }),
    ...(focus && { focus: focusFrom(focus) }),
    ...(diagnosisStep !== undefined && { rung: diagnosisStep }),
    hints: [mapLanguages(texts, ({ hints }) => hints[0]!), mapLanguages(texts, ({ hints }) => hints[1]!)],
    ways,
    why: mapLanguages(texts, ({ cause }) => cause),
  };
  return {
    folder: folder.path,
    data,
    warnings: unreadTexts(folder),
    checksById: new Map(checks.flatMap(({ id, call }) => (id === undefined ? [] : [[id, call]]))),
  };
}
