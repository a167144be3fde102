import { diagramsFor } from '../../lab/details/names.ts';
import type { CombinationRun, ExperimentSpec } from '../../lessons/experiments/types.ts';
import { experimentsIn } from '../../lessons/model/document.ts';
import type { Edition } from '../render/edition.ts';
import type { Site } from '../render/site.ts';
import type { Locale } from '../words/index.ts';
import { describeExperiment } from './describe.ts';
import type { CardData } from './ExperimentCard.tsx';
import type { ShownExperiment } from './shown-experiment.ts';
import { stillOf } from './still.tsx';

/* Experiments, while the site is built. Paths are below `embed/v1/`. */

export const frameFolder = (language: string, { lesson, id }: ExperimentSpec): string => `${language}/${lesson}/${id}/`;

export const runsFolder = ({ lesson, id }: ExperimentSpec): string => `experiments/${lesson}/${id}/`;

export const runFiles = (spec: ExperimentSpec): string[] =>
  spec.combinations.map((_, i) => `${runsFolder(spec)}${i}.js`);

export const diagramFiles = ({ diagram }: ExperimentSpec): string[] =>
  diagramsFor(diagram).map((name) => `diagrams/${name}.js`);

/** @param locale which side of the edition's texts to take */
export async function recordedExperiment(
  { source }: Site,
  { language }: Edition,
  spec: ExperimentSpec,
  locale: Locale,
): Promise<{ experiment: ShownExperiment; runs: readonly CombinationRun[]; revision: string }> {
  const { documents } = source.translations.get(language) ?? source.course;
  const node = experimentsIn(documents.get(spec.lesson)![locale]).find(({ id }) => id === spec.id)!;
  const { runs, revision } = await source.recordings.runsOf(spec);
  return { experiment: describeExperiment(spec, node, runs, locale), runs, revision };
}

/**
 * What the cards of a lesson's experiments need, by ID.
 * @param inFrame the locale of an embedded lesson. It has relative addresses, and no stills.
 */
export async function cardsOf(
  site: Site,
  course: Edition,
  lesson: string,
  inFrame?: Locale,
): Promise<Record<string, CardData>> {
  const locale = inFrame ?? course.locale;
  const cards: Record<string, CardData> = {};
  for (const spec of site.source.course.experiments.filter((each) => each.lesson === lesson)) {
    const { experiment, runs } = await recordedExperiment(site, course, spec, locale);
    const { choices, results, length } = experiment;
    const combinations = experiment.combinations.map(({ actions: _, ...row }) => row);
    const table = { choices, results, length, combinations };
    cards[spec.id] = inFrame
      ? { table, href: `../../${frameFolder(locale, spec)}index.html` }
      : {
          table,
          href: `/embed/v1/${frameFolder(course.language, spec)}`,
          still: stillOf(experiment, runs[0]!, locale),
        };
  }
  return cards;
}
