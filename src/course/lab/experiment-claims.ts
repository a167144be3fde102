import type { Compared, Comparison } from '../../lessons/checks/predicate.ts';
import type { Measure, ResultClaim } from '../../lessons/experiments/types.ts';
import { suggest } from '../../text/nearest.ts';
import type { Path, YamlFile } from '../files/yaml-file.ts';
import type { Choices } from './choices.ts';
import type { ExperimentEntry } from './experiment-schema.ts';

const forms: Readonly<Record<Measure['kind'], string>> = {
  failures: "a number, or a comparison in quotes such as '> 5'",
  time: "seconds such as 10s, a comparison in quotes such as '< 10s', or never",
  holds: 'true or false',
  output: 'a text that the output contains',
};

/** Reads an experiment's `expects`. */
export function readClaims(
  file: YamlFile,
  path: Path,
  entries: ExperimentEntry['expects'],
  choices: Choices,
  results: ReadonlyMap<string, Measure['kind']>,
): ResultClaim[] {
  return entries.flatMap(({ when: given, ...claimed }, index) => {
    const at = [...path, index];
    const when = Object.fromEntries(Object.entries(given).map(([id, options]) => [id, [options].flat().map(String)]));
    for (const [id, options] of Object.entries(when)) {
      const known = [...(choices.get(id)?.keys() ?? [])];
      if (!choices.has(id)) file.report(at, `There is no choice "${id}". ${suggest(id, [...choices.keys()])}`);
      else
        for (const option of options.filter((each) => !known.includes(each)))
          file.report(at, `"${id}" has no option "${option}". ${suggest(option, known)}`);
    }
    if (Object.keys(claimed).length === 0) file.report(at, 'Name a result here, with the value that you expect.');
    return Object.entries(claimed).flatMap(([result, value]) => {
      const kind = results.get(result);
      if (!kind)
        return file.report(at, `There is no result "${result}". ${suggest(result, [...results.keys()])}`) ?? [];
      const written = String(value).trim();
      const expected = expectedOf(kind, written);
      if (expected === undefined) return file.report([...at, result], `"${result}" must be ${forms[kind]}.`) ?? [];
      return { index, when, result, expected, written };
    });
  });
}

function expectedOf(kind: Measure['kind'], text: string): ResultClaim['expected'] | undefined {
  if (kind === 'output') return text;
  if (kind === 'holds') return /^(true|yes)$/i.test(text) ? true : /^(false|no)$/i.test(text) ? false : undefined;
  if (kind === 'time' && text === 'never') return null;
  const [, operator = '=', number, unit] = /^(=|!=|<=?|>=?)?\s*(\d+(?:\.\d+)?)\s*([sm])?$/.exec(text) ?? [];
  if (number === undefined || (unit && kind !== 'time')) return undefined;
  const expected: Compared = [operator as Comparison, Number(number) * (unit === 'm' ? 60 : 1)];
  return expected;
}
