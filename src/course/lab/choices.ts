import { isPlain } from '../../lab/script/guards.ts';
import { experimentLimits as limits } from '../../lessons/experiments/types.ts';
import { nearest } from '../../text/nearest.ts';
import type { Path, YamlFile } from '../files/yaml-file.ts';
import type { ExperimentEntry } from './experiment-schema.ts';

/** The options of each choice, with what each of them stands for. */
export type Choices = ReadonlyMap<string, ReadonlyMap<string, unknown>>;

/** The value of each choice's placeholder. */
type Values = ReadonlyMap<string, unknown>;

/** `{CHOICE}` or `{CHOICE.FIELD}`. Bash's `${NAME}` and Go's `{{NAME}}` are no placeholders. */
const placeholder = /(?<![${])\{([\w-]+(?:\.[\w-]+)?)\}/g;

const choiceOf = (name: string): string => name.split('.')[0]!;

/** Undefined if they're beyond the limits. */
export function readChoices(file: YamlFile, path: Path, entry: ExperimentEntry): Choices | undefined {
  const choices = new Map(
    Object.entries(entry.choices).map(([id, options]) => [
      id,
      new Map(Array.isArray(options) ? options.map((each) => [String(each), each]) : Object.entries(options)),
    ]),
  );
  const at = [...path, 'choices'];
  if (choices.size > limits.choices)
    return file.report(at, `An experiment can have ${limits.choices} choices, and this one has ${choices.size}.`);
  const counts = [...choices.values()].map(({ size }) => size);
  const total = counts.reduce((product, count) => product * count, 1);
  if (total > limits.combinations)
    return file.report(
      at,
      `These choices make ${counts.join(' × ')} = ${total} combinations, and each has to be recorded. ` +
        `The limit is ${limits.combinations}, so remove some options, or split the experiment.`,
    );
  const { hosts, swarm, setup, events, results } = entry;
  file.reportAlteredNumbers(at);
  const ids = [...choices.keys()];
  const used = placeholdersIn({ hosts, swarm, setup, events, results, choices: entry.choices }, path).map((each) => {
    const id = choiceOf(each.name);
    const meant = choices.has(id) ? id : nearest(id, ids);
    if (meant !== undefined && meant !== id)
      file.report(each.path, `There is no choice "${id}". Did you mean {${meant}}?`);
    return meant;
  });
  for (const [id, { size }] of choices) {
    if (size < 2) return file.report([...at, id], 'A choice needs at least two different options.');
    if (!used.includes(id))
      file.report(
        [...at, id],
        `This choice changes nothing. Write {${id}} where it belongs, without a "$". In a file, it only works in an action's "content".`,
      );
  }
  return choices;
}

/** Every way to pick one option of each choice. The last choice changes fastest. */
export const combinationsOf = (choices: Choices): string[][] =>
  [...choices.values()].reduce<string[][]>(
    (picks, options) => picks.flatMap((earlier) => [...options.keys()].map((option) => [...earlier, option])),
    [[]],
  );

export const valuesOf = (choices: Choices, picked: readonly string[]): Values =>
  new Map([...choices].map(([id, options], i) => [id, options.get(picked[i]!)]));

/** The choice that a value consists of. Without quotes, YAML reads `{order}` as a mapping. */
function wholePlaceholder(value: unknown): string | undefined {
  if (typeof value === 'string') return new RegExp(`^${placeholder.source}$`).exec(value.trim())?.[1];
  const [[key, inside] = [], other] = isPlain(value) ? Object.entries(value) : [];
  return inside === null && !other ? key : undefined;
}

function placeholdersIn(value: unknown, path: Path): { name: string; path: Path }[] {
  const whole = wholePlaceholder(value);
  if (whole !== undefined) return [{ name: whole, path }];
  if (typeof value === 'string') return [...value.matchAll(placeholder)].map(([, name]) => ({ name: name!, path }));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, each]) => placeholdersIn(each, [...path, key]));
}

/** Is told of a choice whose option doesn't fit a place where it's used. */
type OnMismatch = (choice: string, message: string) => void;

/**
 * Fills in placeholders, also those inside options. A placeholder that is a whole value keeps its option's type, and one
 * that is an item of a list can stand for any number of items.
 */
export function fillIn(value: unknown, values: Values, onMismatch: OnMismatch): unknown {
  const whole = wholePlaceholder(value);
  if (whole !== undefined && values.has(choiceOf(whole))) return optionOf(whole, values, onMismatch);
  if (typeof value === 'string')
    return value.replace(new RegExp(`( ?)${placeholder.source}`, 'g'), (text, space: string, name: string) => {
      if (!values.has(choiceOf(name))) return text;
      const option = optionOf(name, values, onMismatch) ?? '';
      if (typeof option === 'object')
        onMismatch(choiceOf(name), `{${name}} is used inside a text, so its options must be text too.`);
      const word = typeof option === 'string' ? option : JSON.stringify(option);
      return word === '' ? '' : space + word;
    });
  if (Array.isArray(value)) return value.flatMap((item) => itemsOf(item, values, onMismatch));
  if (!isPlain(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, fillIn(each, values, onMismatch)]));
}

function optionOf(name: string, values: Values, onMismatch: OnMismatch): unknown {
  const [choice = '', field] = name.split('.');
  const option = values.get(choice);
  // An option can't contain its own choice.
  const others = new Map([...values].filter(([id]) => id !== choice));
  if (field === undefined) return fillIn(option, others, onMismatch);
  if (isPlain(option) && Object.hasOwn(option, field)) return fillIn(option[field], others, onMismatch);
  onMismatch(choice, `{${name}} is used, so each of these options needs a field "${field}".`);
  return null;
}

/** What one item of a list becomes. */
export function itemsOf(item: unknown, values: Values, onMismatch: OnMismatch): unknown[] {
  const filled = fillIn(item, values, onMismatch);
  if (!values.has(choiceOf(wholePlaceholder(item) ?? ''))) return [filled];
  return [filled].flat().filter((each) => each !== null && each !== '');
}
