const letters = 'abcdefghijklmnopqrstuvwxyz';

/**
 * The ID of each line of a question's options after an edit. An option keeps its ID wherever its line goes, because the
 * answer and the translations refer to it.
 *
 * @param before the ID and text of each line before the edit
 * @param answer no new line gets this ID, so removing the correct option doesn't make another one correct
 */
export function optionIds(
  before: readonly (readonly [id: string, text: string])[],
  lines: readonly string[],
  answer: unknown,
): string[] {
  const left = [...before];
  const ids: (string | undefined)[] = lines.map(() => undefined);
  const open = (): number[] => [...ids.keys()].filter((i) => ids[i] === undefined);
  const take = (line: number, option: number): void => void (ids[line] = left.splice(option, 1)[0]![0]);
  // Both ends come first, since a line that is being typed may equal another for a moment.
  for (let i = 0; i < lines.length && left[0]?.[1] === lines[i]; i++) take(i, 0);
  for (const i of open().reverse()) {
    if (left.at(-1)?.[1] !== lines[i]) break;
    take(i, -1);
  }
  for (const i of open()) {
    const moved = left.findIndex(([, text]) => text === lines[i]);
    if (moved >= 0) take(i, moved);
  }
  // The rest was reworded, split or joined, or else replaced.
  const isReworded = left.length === open().length;
  for (const i of open()) {
    const line = lines[i]!;
    const edited = isReworded
      ? 0
      : left.findIndex(([, text]) => line && text && (text.startsWith(line) || line.startsWith(text)));
    if (edited >= 0) take(i, edited);
  }
  for (const i of open())
    for (let n = 0; ids[i] === undefined; n++) {
      const id = letters[n] ?? `option-${n}`;
      if (id !== answer && !ids.includes(id) && !left.some(([old]) => old === id)) ids[i] = id;
    }
  return ids as string[];
}
