/*
 * Some of the lessons' images were never built for Arm, so their tasks would stay pending on Apple silicon. The kit uses
 * others on every computer, which keeps its pages and scripts the same for everyone.
 */

export interface Substitute {
  readonly image: string;
  readonly substitute: string;
}

/** A `demo/` image here must be one that kits have always had, because people keep theirs. */
const substitutes = new Map([
  ['alicek106/book:hostname', 'demo/web:1.0'],
  ['mysql:5.7', 'mysql:8.4'],
  ['nginx:1.10', 'nginx:1.25'],
  ['nginx:1.11', 'nginx:1.27'],
]);

/** A whole name with its tag, without a period that ends the sentence. */
const taggedName = /[\w./-]+:[\w.-]*\w/g;

/** Changes every string in some arrays and plain objects. The parts that stay the same aren't copied. */
function mapStrings(value: unknown, change: (text: string) => string): unknown {
  if (typeof value === 'string') return change(value);
  const isData = Array.isArray(value) || (value instanceof Object && value.constructor === Object);
  if (!isData) return value;
  const before: [string, unknown][] = Object.entries(value);
  const after = before.map(([key, each]) => [key, mapStrings(each, change)] as const);
  if (after.every(([, each], i) => each === before[i]![1])) return value;
  return Array.isArray(value) ? after.map(([, each]) => each) : Object.fromEntries(after);
}

const substituteIn = (text: string): string =>
  text.replace(taggedName, (name, start: number) => {
    const isInTable = text.startsWith('  ', start + name.length);
    return substitutes.get(name)?.padEnd(isInTable ? name.length : 0) ?? name;
  });

/** A lesson, its text or its outputs, with the kit's images. A check's functions still look for the original. */
export const withSubstitutes = <T>(value: T): T => mapStrings(value, substituteIn) as T;

/** What `withSubstitutes` would replace. */
export function substitutesIn(value: unknown): Substitute[] {
  const names = new Set<string>();
  mapStrings(value, (text) => {
    for (const name of text.match(taggedName) ?? []) names.add(name);
    return text;
  });
  return [...substitutes].flatMap(([image, substitute]) => (names.has(image) ? { image, substitute } : []));
}
