import { isPlain, type Plain } from '../../../lab/script/guards.ts';
import { namedForm } from '../../checks/reading/positional.ts';
import { withHostList } from './hosts.ts';

/*
 * Exercises are stored in links, drafts, packages and other people's pages, and those from before version 2.0.0 have a
 * notation of their own. Whatever isn't recognized here stays as it is, for the schema to judge.
 */

/** An exercise in today's notation. */
export function migrateExercise(exercise: unknown): unknown {
  if (!isPlain(exercise)) return exercise;
  return withEach(withEach(withHostList(exercise), 'setup', migrateAction), 'steps', migrateStep);
}

const withEach = (mapping: Plain, key: string, migrate: (entry: unknown) => unknown): Plain =>
  Array.isArray(mapping[key]) ? { ...mapping, [key]: mapping[key].map(migrate) } : mapping;

function migrateStep(given: unknown): unknown {
  if (!isPlain(given)) return given;
  const step = withGoal(withEach(withEach(given, 'setup', migrateAction), 'solution', migrateAction));
  const { hint, ...rest } = step;
  return hint === false ? { ...rest, unaided: true } : step;
}

/** The word for a boolean. */
const either = (value: unknown, yes: string, no: string): unknown =>
  value === true ? yes : value === false ? no : value;

/** Faults had their times in microseconds. */
const inUnits = (time: unknown): unknown =>
  typeof time !== 'number' ? time : time % 1e6 === 0 ? `${time / 1e6}s` : `${time / 1e3}ms`;

/** Faults were written as the lab's inputs, with these values of `type`. */
const faults: Readonly<Record<string, (fault: Plain) => Plain>> = {
  power: ({ on, host }) => ({ power: either(on, 'on', 'off'), host }),
  engine: ({ running, host }) => ({ engine: either(running, 'start', 'stop'), host }),
  disk: ({ full, host }) => ({ disk: either(full, 'full', 'free'), host }),
  clock: ({ skew, host }) => ({ clock: inUnits(skew), host }),
  link: ({ cut, between, oneWay }) => ({ link: either(cut, 'cut', 'restore'), between, oneWay }),
  'link.quality': ({ between, latency, loss, mtu, oneWay }) => ({
    degrade: between,
    latency: inUnits(latency),
    loss,
    mtu,
    oneWay,
  }),
  registry: ({ reachable, slowness }) => ({ registry: either(reachable, 'up', 'down'), slowness }),
};

const withoutGaps = (mapping: Plain): Plain =>
  Object.fromEntries(Object.entries(mapping).filter(([, value]) => value !== undefined && value !== null));

function migrateAction(action: unknown): unknown {
  if (!isPlain(action)) return action;
  const { type, line, ...rest } = action;
  if (typeof type === 'string' && Object.hasOwn(faults, type)) return withoutGaps(faults[type]!(action));
  if ('until' in action) return { ...action, until: migrateCheck(action['until']) };
  return withoutGaps(line === undefined ? action : { run: line, ...rest });
}

/** The keys of named checks whose values are other checks. Those could be positional too. */
const nesting = ['all', 'seen', 'never', 'once'];
/** The reader refuses deeper checks. */
const maxDepth = 8;

function migrateCheck(check: unknown, depth = 0): unknown {
  if (depth > maxDepth) return check;
  const inner = (value: unknown): unknown =>
    Array.isArray(value) && typeof value[0] !== 'string'
      ? value.map((each) => migrateCheck(each, depth + 1))
      : migrateCheck(value, depth + 1);
  if (!isPlain(check)) return namedForm(check) ?? check;
  return Object.fromEntries(
    Object.entries(check).map(([key, value]) => [key, nesting.includes(key) ? inner(value) : value]),
  );
}

/** A check of a step, apart from the text that it used to contain. */
interface GoalLine {
  readonly check?: unknown;
  readonly words?: unknown;
  readonly question?: unknown;
}

/** Only a whole line of the goal can have a text, so a combination is split if one of its parts has one. */
function linesOf(check: unknown, depth = 0): GoalLine[] {
  const [name, first, second] = Array.isArray(check) ? (check as unknown[]) : [];
  const linesIn = (parts: unknown[]): GoalLine[] =>
    depth < maxDepth ? parts.flatMap((part) => linesOf(part, depth + 1)) : [];
  if (name === 'ask') return [{ question: first }];
  if (isPlain(check) && 'check' in check) {
    const [line, ...others] = linesIn([check['check']]);
    return line ? [{ ...line, words: check['text'] ?? line.words }, ...others] : [{ check }];
  }
  const whole = { check: migrateCheck(check) };
  if ((name === 'seen' || name === 'never') && second !== undefined && namedForm(check))
    return [{ ...whole, words: { event: second } }];
  const isAll = isPlain(check) && Object.keys(check).join() === 'all' && Array.isArray(check['all']);
  const parts = linesIn(name === 'both' ? [first, second] : isAll ? (check['all'] as unknown[]) : []);
  if (parts.some(({ words, question }) => words ?? question)) return parts;
  // A right answer stays right, so watching it over time added nothing.
  const watched = linesIn(['seen', 'lasting', 'confirmed'].includes(name as string) ? [first] : []);
  return watched.some(({ question }) => question) ? watched : [{ ...whole, words: watched[0]?.words }];
}

function withGoal(step: Plain): Plain {
  if (!Array.isArray(step['checks'])) return step;
  const texts = { words: { ...(step['words'] as Plain) }, questions: { ...(step['questions'] as Plain) } };
  const store = (field: keyof typeof texts, prefix: string, text: unknown): string => {
    let n = Object.keys(texts[field]).length + 1;
    while (`${prefix}-${n}` in texts[field]) n++;
    Object.assign(texts[field], { [`${prefix}-${n}`]: text });
    return `${prefix}-${n}`;
  };
  // Each new ID costs a look at all others, and the schema refuses so long a list anyway.
  const lines = step['checks'].slice(0, 100).flatMap((check) => linesOf(check));
  const checks = lines.map(({ check, words, question }) => {
    const entry = question === undefined ? check : { question: store('questions', 'question', question) };
    return words !== undefined && isPlain(entry) ? { ...entry, id: store('words', 'check', words) } : entry;
  });
  const added = Object.entries(texts).filter(
    ([field, all]) => Object.keys(all).length > Object.keys(step[field] ?? {}).length,
  );
  return { ...step, checks: [...checks, ...(step['checks'] as unknown[]).slice(100)], ...Object.fromEntries(added) };
}
