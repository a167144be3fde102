import { z } from 'zod';
import { hintText } from './hint-text.ts';
import type { MdxFile } from './mdx-file.ts';
import { plainText } from './plain-text.ts';
import { readCheckText, readLabel, type CheckText } from './questions.ts';
import { byId, Tags } from './tags.ts';

/** Everything in one of a challenge's MDX files. */
export interface ChallengeText {
  readonly file: MdxFile;
  readonly title: string;
  readonly symptom: string;
  readonly goal: string;
  readonly hints: readonly string[];
  readonly checks: ReadonlyMap<string, CheckText>;
  /** The names of the solutions, by their ID in `lab.yaml`. */
  readonly solutions: ReadonlyMap<string, { readonly text: string }>;
  readonly cause: string;
}

export function readChallengeText(file: MdxFile): ChallengeText {
  const { title = '' } = file.frontMatter.read(z.strictObject({ title: z.string().min(1) })) ?? {};
  const tags = new Tags(file);
  const required = (name: string, count = 1): string[] => {
    const texts = tags.takeTexts(name, count, name === 'Hint' ? hintText : plainText);
    if (texts.length < count) file.report(undefined, `A challenge needs ${count} <${name}>.`);
    return texts;
  };
  const [goal = ''] = required('Goal');
  const [cause = ''] = required('Why');
  const hints = required('Hint', 2);
  const checks = byId(file, tags.take('Check'), (tag) => readCheckText(file, tag));
  const solutions = byId(file, tags.take('Solution'), (tag) => readLabel(file, tag));
  const symptom = plainText(file, tags.rest);
  if (symptom === '') file.report(undefined, 'Begin the challenge with a paragraph that describes the symptom.');
  return { file, title, symptom, goal, hints, checks, solutions, cause };
}
