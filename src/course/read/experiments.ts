import type { ExperimentSpec } from '../../lessons/experiments/types.ts';
import { fileWrites, hostNames, type StartFile } from '../../lessons/model/course-lab.ts';
import { suggest } from '../../text/nearest.ts';
import type { YamlFile } from '../files/yaml-file.ts';
import type { ExperimentText } from '../text/experiment.ts';
import type { LessonText } from '../text/lesson-text.ts';
import type { MdxFile } from '../text/mdx-file.ts';
import type { Translations } from '../text/translations.ts';

/**
 * Reports where a lesson's texts and its `lab.yaml` disagree about its experiments.
 * @param specs by ID. One that has mistakes is undefined.
 */
export function matchExperiments(
  texts: Translations<LessonText>,
  specs: ReadonlyMap<string, ExperimentSpec | undefined>,
  yaml: YamlFile,
): void {
  for (const { file, experiments } of new Set(Object.values(texts))) {
    for (const id of [...specs.keys()].filter((each) => !experiments.has(each)))
      yaml.report(['experiments', id], `${file.source.nameOnDisk} has no <Experiment id="${id}">. Add it there.`);
    for (const text of experiments.values()) {
      const spec = specs.get(text.id);
      if (spec) matchLabels(file, text, spec);
      else if (!specs.has(text.id)) file.report(text.tag, `Add "${text.id}" to "experiments" in lab.yaml.`);
    }
  }
}

function matchLabels(file: MdxFile, { tag, node, labels }: ExperimentText, { choices, results }: ExperimentSpec): void {
  const idsOf = (items: readonly { readonly id: string }[]): string[] => items.map(({ id }) => id);
  const reportUnknown = (name: string, given: readonly string[], known: readonly string[], kind = name): boolean => {
    const unknown = given.filter((each) => !known.includes(each));
    for (const id of unknown)
      file.report(labels.get(`${kind} ${id}`), `lab.yaml has no ${name} "${id}". ${suggest(id, known)}`);
    return unknown.length > 0;
  };
  for (const [name, given, known] of [
    ['Choice', idsOf(node.choices), idsOf(choices)],
    ['Result', idsOf(node.results), results],
  ] as const)
    if (!reportUnknown(name.toLowerCase(), given, known))
      for (const id of known.filter((each) => !given.includes(each)))
        file.report(tag, `Add <${name} id="${id}">…</${name}> to this experiment, to give it a name.`);
  for (const { id, options } of choices)
    reportUnknown('option', idsOf(node.choices.find((each) => each.id === id)?.options ?? []), options, `option ${id}`);
}

/** Puts files on the hosts of each combination. */
export const withFiles = (spec: ExperimentSpec, files: readonly StartFile[]): ExperimentSpec => ({
  ...spec,
  combinations: spec.combinations.map((each) => ({ ...each, files: fileWrites(files, hostNames(each.start)) })),
});
