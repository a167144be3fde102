/**
 * The number under which each lab without a name is stored. That's its position on the page, but a lab that has moved
 * keeps the number that has its work, so that no other exercise gets its ticks.
 *
 * @param exercises the exercise of each lab on the page; undefined for one that has a name
 * @param stored the exercise that is stored under each number
 */
export function labNumbers(
  exercises: readonly (string | undefined)[],
  stored: ReadonlyMap<number, string | undefined>,
): (number | undefined)[] {
  const numbers = exercises.map((): number | undefined => undefined);
  const assign = (choices: (exercise: string, position: number) => number[]): void => {
    for (const [position, exercise] of exercises.entries())
      if (exercise !== undefined) numbers[position] ??= choices(exercise, position).find((n) => !numbers.includes(n));
  };
  assign((exercise, position) => (stored.get(position) === exercise ? [position] : []));
  assign((exercise) => [...stored.keys()].filter((n) => stored.get(n) === exercise));
  // Another text in the same place is an edit.
  assign((_, position) => [position]);
  assign(() => Array.from({ length: exercises.length + stored.size }, (_, n) => n).filter((n) => !stored.has(n)));
  return numbers;
}
