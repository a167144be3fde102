import { isPlain } from '../../../lab/script/guards.ts';
import { defaultHint } from '../../model/hints.ts';
import { ownSchema } from '../../../lab/script/own-images.ts';
import { isInput } from '../../../lab/script/valid-input.ts';
import type { HostSpec, OwnRegistries, Topology } from '../../../lab/index.ts';
import { allOf, callOf, type CheckCall } from '../../checks/call.ts';
import { readNamedCheck } from '../../checks/reading/read.ts';
import type { MapAction } from '../../model/schema.ts';
import type { Text } from '../../../i18n/text.ts';
import type { ActionData, LessonData, StepData } from '../data.ts';
import { hostNames, mostHosts, type HostCounts } from './hosts.ts';
import { quoted, Reader } from './reader.ts';
import { syntaxMistake } from './syntax.ts';

/* Translates a JSON exercise into lesson data. docs/reference/exercises.md describes the format. */

/** An exercise as a lesson, with the things that only exercises have. */
export interface ExerciseData {
  lesson: LessonData;
  /** The language of its texts; undefined if they are in Korean and English, or the exercise names no language. */
  lang: string | undefined;
  /** Commands that are typed into the first host's terminal when the lab has started. */
  run: readonly string[];
  /** The texts of the steps, by step. */
  texts: ReadonlyMap<string, Text>;
  /**
   * Where each step's checks are in the JSON, such as `steps[0].checks[1]`. A check with several conditions becomes several
   * checks of the lesson, so the indexes can differ.
   */
  checkPlaces?: readonly (readonly string[])[];
}

/** Far more than any author needs. Larger exercises would block the page or tire the reader. */
const limits = { characters: 256 * 1024, steps: 30, actions: 50, checks: 12, file: 64 * 1024 };
/** The hint for a question that needs no command. */
const lookHint: Text = {
  ko: '클러스터의 지금 상태를 살펴보고 골라 보세요.',
  en: 'Look at the present state of the cluster, then choose.',
};

/**
 * Reads an exercise, and finds all of its mistakes at once.
 * @param source JSON text
 */
export function readExerciseData(source: string): ExerciseData | { mistakes: readonly string[] } {
  if (source.length > limits.characters) return { mistakes: [`exercise: longer than ${limits.characters / 1024} KB`] };
  const text = source.replace(/^\ufeff/, '');
  const wrong = syntaxMistake(text);
  if (wrong !== undefined) return { mistakes: [wrong] };
  const reader = new Reader();
  const exercise = readAll(reader, JSON.parse(text));
  return reader.mistakes.length > 0 ? { mistakes: reader.mistakes } : exercise;
}

const fields = ['swarmbox', 'title', 'lang', 'minutes', 'hosts', 'images', 'logins', 'setup', 'run', 'steps'];

function readAll(reader: Reader, value: unknown): ExerciseData {
  const given = reader.object('', value, fields);
  if (given['swarmbox'] !== undefined && given['swarmbox'] !== 1)
    reader.mistake('swarmbox', `must be 1, the version of this format, not ${quoted(given['swarmbox'])}`);
  const start = readHosts(reader, given['hosts'] ?? 3);
  const hosts = start.hosts.map(({ name }) => name);
  const texts = new Map<string, Text>();
  const checkPlaces: string[][] = [];
  const steps = reader
    .list('steps', given['steps'], limits.steps)
    .map((each, i) => readStep(reader, `steps[${i}]`, each, { i, hosts, texts, checkPlaces }));
  for (const [i, { id }] of steps.entries())
    if (steps.findIndex((each) => each.id === id) < i) reader.mistake(`steps[${i}].id`, `${quoted(id)} occurs twice`);
  const title: Text =
    given['title'] === undefined
      ? { ko: 'Docker Swarm 실습', en: 'Docker Swarm lab' }
      : reader.text('title', given['title']);
  return {
    lesson: {
      id: 'exercise',
      number: 0,
      title,
      minutes: given['minutes'] === undefined ? 0 : (reader.whole('minutes', given['minutes'], 1, 600) ?? 0),
      start,
      ...readOwn(reader, given),
      setup: readActions(reader, 'setup', given['setup'], hosts),
      steps: steps.length > 0 ? steps : [freeStep(title)],
    },
    lang: given['lang'] === undefined ? undefined : reader.string('lang', given['lang'], 35),
    run: reader.list('run', given['run'], limits.actions).map((line, i) => reader.string(`run[${i}]`, line)),
    texts,
    checkPlaces,
  };
}

/** The author's own images, and logins of registries, as programs give them to `createLab`. */
function readOwn(reader: Reader, { images, logins }: Readonly<Record<string, unknown>>): Pick<LessonData, 'own'> {
  if (images === undefined && logins === undefined) return {};
  const own = { ...(images === undefined ? {} : { images }), ...(logins === undefined ? {} : { logins }) };
  reader.read('', own, ownSchema);
  return { own: own as OwnRegistries };
}

/** The only step of a lab without a task. */
const freeStep = (title: Text): StepData => ({
  id: 'lab',
  title,
  goal: title,
  checks: [],
  hint: defaultHint,
  solution: [],
});

function readHosts(reader: Reader, value: unknown): Topology {
  let all: HostCounts;
  if (typeof value === 'object' && value !== null) {
    const given = reader.object('hosts', value, ['managers', 'workers', 'apart']);
    const part = (name: string, usual: number): number =>
      given[name] === undefined ? usual : (reader.whole(`hosts.${name}`, given[name], 0, mostHosts) ?? 0);
    all = { managers: part('managers', 0), workers: part('workers', 0), apart: part('apart', 0) };
    const count = all.managers + all.workers + all.apart;
    if (count < 1 || count > mostHosts) reader.mistake('hosts', `must be 1 to ${mostHosts} in all, not ${count}`);
    if (all.workers > 0 && all.managers === 0) reader.mistake('hosts', 'workers need a manager');
  } else all = { managers: 1, workers: (reader.whole('hosts', value, 1, mostHosts) ?? 1) - 1, apart: 0 };
  const names = hostNames(all);
  const hosts = names.map((name, i): HostSpec => ({ name, address: `192.168.99.${101 + i}` }));
  const swarm = names.slice(0, all.managers + all.workers);
  return { hosts, ...(swarm.length > 0 && { swarm }) };
}

interface StepContext {
  i: number;
  hosts: readonly string[];
  texts: Map<string, Text>;
  checkPlaces: string[][];
}

const stepFields = ['id', 'title', 'text', 'goal', 'setup', 'checks', 'hint', 'solution'];

function readStep(reader: Reader, place: string, value: unknown, context: StepContext): StepData {
  const { i, hosts, texts, checkPlaces } = context;
  const given = reader.object(place, value, stepFields);
  const id = given['id'] === undefined ? `step-${i + 1}` : reader.string(`${place}.id`, given['id'], 60);
  if (!/^[a-z\d]+(?:-[a-z\d]+)*$/.test(id))
    reader.mistake(`${place}.id`, `${quoted(id)} must have small letters, digits and hyphens only`);
  const title = reader.text(`${place}.title`, given['title']);
  if (given['text'] !== undefined) texts.set(id, reader.text(`${place}.text`, given['text']));
  const checks = reader.list(`${place}.checks`, given['checks'], limits.checks).flatMap((each, n) => {
    const at = `${place}.checks[${n}]`;
    return readStepCheck(reader, at, each, hosts).map((call) => ({ at, call }));
  });
  checkPlaces.push(checks.map(({ at }) => at));
  const solution = readActions(reader, `${place}.solution`, given['solution'], hosts);
  if (checks.some(({ call }) => !isQuestion(call)) && solution.length === 0)
    reader.mistake(`${place}.solution`, 'is missing: readers can ask for it, and `swarmbox prove` tries it');
  return {
    id,
    title,
    goal: given['goal'] === undefined ? title : reader.text(`${place}.goal`, given['goal']),
    setup: readActions(reader, `${place}.setup`, given['setup'], hosts),
    checks: checks.map(({ call }) => call),
    ...readHint(reader, `${place}.hint`, given['hint'], solution.length > 0 ? defaultHint : lookHint),
    solution,
  };
}

const isQuestion = ({ kind, args: [inner] }: CheckCall): boolean =>
  kind === 'worded' || kind === 'confirmed' ? isQuestion(inner as CheckCall) : kind === 'ask';

/** Reads an entry of a step's `checks`: a check, or `{ check, text }` for one with the author's own words. */
function readStepCheck(reader: Reader, place: string, value: unknown, hosts: readonly string[]): CheckCall[] {
  if (!isPlain(value) || !('check' in value || 'text' in value)) return readCheck(reader, place, value, hosts);
  const { check, text } = reader.object(place, value, ['check', 'text']);
  const call = allOf(readCheck(reader, `${place}.check`, check, hosts));
  if (!call) return [];
  return [text === undefined ? call : callOf('worded', call, reader.text(`${place}.text`, text))];
}

/** Reads a named or positional check. Returns a call for each of its conditions, or none after a mistake. */
function readCheck(reader: Reader, place: string, value: unknown, hosts: readonly string[]): CheckCall[] {
  if (typeof value !== 'object') {
    // The reader's own message has a Korean translation.
    reader.object(place, value, []);
    return [];
  }
  const report = (path: readonly (string | number)[], message: string): void =>
    reader.mistake(place + path.map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`)).join(''), message);
  return readNamedCheck(value, { hosts, report });
}

/** The first hint. `false` switches off all help, for exercises about an error that the page would explain. */
function readHint(reader: Reader, place: string, value: unknown, usual: Text): Pick<StepData, 'hint' | 'unaided'> {
  if (value === false) return { hint: usual, unaided: true };
  return { hint: value === undefined ? usual : reader.text(place, value) };
}

function readActions(reader: Reader, place: string, value: unknown, hosts: readonly string[]): ActionData[] {
  return reader
    .list(place, value, limits.actions)
    .flatMap((each, i) => readAction(reader, `${place}[${i}]`, each, hosts) ?? []);
}

const faults = ['power', 'engine', 'link', 'link.quality', 'disk', 'clock', 'registry'];

function readAction(reader: Reader, place: string, value: unknown, hosts: readonly string[]): ActionData | undefined {
  if (typeof value !== 'object' || value === null) return reader.string(place, value);
  if ('type' in value) {
    if (!faults.includes(value.type as string) || !isInput(value) || 'until' in value)
      return reader.mistake(place, `is no fault that the lab knows: ${faults.join(', ')}`);
    const fault = value as MapAction;
    const named = 'host' in fault ? [fault.host] : 'between' in fault ? fault.between : [];
    const missing = named.find((name) => !hosts.includes(name));
    return missing === undefined
      ? fault
      : reader.mistake(place, `there is no host ${quoted(missing)}: ${hosts.join(', ')}`);
  }
  if ('visitors' in value) {
    const { visitors } = reader.object(place, value, ['visitors']);
    const port = visitors === 'off' ? undefined : reader.whole(`${place}.visitors`, visitors, 1, 65_535);
    return { type: 'visitors', ...(port !== undefined && { port }) };
  }
  if ('until' in value) {
    const until = allOf(readCheck(reader, `${place}.until`, reader.object(place, value, ['until'])['until'], hosts));
    return until && { until };
  }
  const given = reader.object(place, value, 'file' in value ? ['host', 'file', 'content'] : ['host', 'line']);
  const host = given['host'] ?? hosts[0];
  // `@web` refers to the host that runs the first task of the service web.
  if (typeof host !== 'string' || !(hosts.includes(host) || host.startsWith('@')))
    return reader.mistake(`${place}.host`, `there is no host ${quoted(host)}: ${hosts.join(', ')}`);
  if (!('file' in value)) return { host, line: reader.string(`${place}.line`, given['line']) };
  const path = reader.string(`${place}.file`, given['file'], 500);
  if (!path.startsWith('/'))
    reader.mistake(`${place}.file`, 'must be a path from the root, such as /root/compose.yaml');
  return { type: 'file.write', host, path, content: reader.string(`${place}.content`, given['content'], limits.file) };
}
