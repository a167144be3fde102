import { dataPassage, ownValues, type OwnValue } from '../../../../sharing/private/index.ts';

/** The fields that an author writes for readers, and those that only name parts of the exercise. */
const publicField = /^(?:title|text|goal|hint|words|questions|captions|id|lang|diagram|focus|hosts|swarm)$/;

/** The values in an exercise's commands, files and checks. Those that its text tells the reader don't count. */
export function ownValuesInExercise(exercise: unknown): OwnValue[] {
  const texts: unknown[] = [];
  const rest: unknown = JSON.parse(
    JSON.stringify(exercise ?? {}, (key, value: unknown) => (publicField.test(key) ? void texts.push(value) : value)),
  );
  return ownValues([dataPassage(rest)], texts);
}
