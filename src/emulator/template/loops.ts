import type { Pipeline } from './pipelines.ts';
import { perform, type Leave, type Run, type TemplateStep } from './run.ts';
import { bare, printed, Struct, target, Typed } from './values.ts';

/** Matches the names of Go's integer types other than int. */
const integer = /^u?int|^time\.Duration/;

/** Keys and values in the order in which `range` visits them, or undefined if the value is empty. */
function entriesOf(value: unknown): Iterable<readonly [unknown, unknown]> | undefined {
  if (value === undefined || value === null) return [];
  if (typeof value === 'number' || typeof value === 'bigint') return numbersTo(Number(value), (i) => i);
  if (value instanceof Typed)
    return integer.test(value.type)
      ? numbersTo(Number(value.json), (i) => new Typed(value.type, i, String(i)))
      : undefined;
  if (typeof value !== 'object' || value instanceof Struct) return undefined;
  if (Array.isArray(value)) return value.entries();
  return Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
}

function* numbersTo(end: number, make: (i: number) => unknown): Generator<readonly [unknown, unknown]> {
  for (let i = 0; i < end; i++) yield [make(i), make(i)];
}

/** Performs the steps for each entry of a value, or `otherwise` if it has none. */
export function rangeOver(
  run: Run,
  value: unknown,
  { variables: [first, second], assigns }: Pipeline,
  steps: readonly TemplateStep[],
  otherwise: readonly TemplateStep[],
): Leave {
  const list = target(value);
  const entries = entriesOf(list);
  if (!entries) return run.fail(`range can't iterate over ${printed(list)}`);
  const counts = list !== undefined && !(typeof list === 'object' && !(list instanceof Typed));
  if (counts && second) run.fail(`can't use ${String(bare(list))} to iterate over more than one variable`);
  const set = assigns ? run.assign.bind(run) : run.declare.bind(run);
  let rounds = 0;
  for (const [key, each] of entries) {
    rounds++;
    if (first) set(first, second ? key : each);
    if (second) set(second, each);
    if (run.within(each, steps) === 'break') break;
  }
  return rounds === 0 ? perform(run, otherwise) : undefined;
}
