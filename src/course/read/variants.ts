import type { StepData } from '../../lessons/formats/data.ts';
import type { DocumentNode } from '../../lessons/model/document.ts';
import { replaceInData, replaceInNodes, type Replacements } from '../../lessons/model/replacements.ts';
import type { Variant } from '../../lessons/model/schema.ts';
import type { StepEntry } from '../lab/schemas.ts';
import type { YamlFile } from '../files/yaml-file.ts';

/**
 * Makes the variants of a step, and reports the words that would change nothing.
 * @param text the step's text in all languages
 */
export function readVariants(
  entries: NonNullable<StepEntry['variants']>,
  { id, was: _was, outputs: _outputs, predictions: _predictions, captions: _captions, ...step }: StepData,
  text: readonly DocumentNode[],
  yaml: YamlFile,
): Variant<StepData>[] {
  const written = (words: Replacements): string =>
    JSON.stringify([replaceInData(step, words), replaceInNodes(text, words)]);
  return entries.flatMap((entry, i) => {
    const path = ['steps', id, 'variants', i];
    const words = Object.fromEntries(Object.entries(entry).map(([word, other]) => [word, String(other)]));
    if (Object.keys(words).length === 0)
      return yaml.report(path, 'Name a word to replace, as in { shop: forum }.') ?? [];
    for (const [word, other] of Object.entries(words))
      if (written({ ...words, [word]: `${other}0` }) === written(words))
        yaml.report([...path, word], `The step "${id}" has no word "${word}" to replace.`);
    const varied = replaceInData(step, words);
    // Progress and histories name a fault by its ID.
    const faults = varied.faults?.map((each, n) => ({ ...each, fault: step.faults![n]!.fault }));
    return { words, step: { ...varied, ...(faults && { faults, fault: step.fault! }), id: `${id}-${i + 1}` } };
  });
}
