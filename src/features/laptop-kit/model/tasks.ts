import type { Text } from '../../../i18n/text.ts';
import { asCommand, firstHost, shownLine } from '../../../lessons/model/actions.ts';
import type { Action, Lesson, Step } from '../../../lessons/model/schema.ts';
import { startOf } from '../../../lessons/model/starts.ts';
import { programOf } from '../../../shell/invocations.ts';
import { shellWord } from '../../../shell/shell-word.ts';
import { linkCommand, powerCommand } from './kit.ts';
import { missingProgram } from './limits.ts';

/* What a learner does by hand on the kit, where the lesson's page has a button or does it for them. */

export interface Task {
  readonly kind:
    | 'setup'
    | 'setupWithPower'
    | 'visitors'
    | 'powerOff'
    | 'powerOn'
    | 'powerOffEach'
    | 'powerOffHostOf'
    | 'powerOnAgain'
    | 'beforeBackup'
    | 'leak'
    | 'stopEngine'
    | 'startEngine'
    | 'cut'
    | 'mend'
    | 'replaces'
    | 'edit'
    | 'vi'
    | 'node'
    | 'browse'
    | 'token'
    | 'skip'
    | 'project'
    | 'projectFiles'
    | 'customers'
    | 'event'
    | 'eventWithin'
    | 'wait'
    | 'lostOrders';
  /** What it stages, if it's the event of a drill. */
  readonly title?: Text;
  /** For the placeholders of its sentence. */
  readonly values?: Readonly<Record<string, string>>;
  readonly command?: string;
}

type Visitors = Extract<Action, { type: 'visitors' }>;

const isOfType = <T extends string>(action: Action, type: T): action is Extract<Action, { type: T }> =>
  typeof action === 'object' && 'type' in action && action.type === type;

/** A host that the lesson never switches off, where it has one. */
function steadyHost(lesson: Lesson): string {
  const actions = lesson.steps.flatMap(({ setup = [], solution }) => [...setup, ...solution]);
  const switched = actions.flatMap((action) => (isOfType(action, 'power') && !action.on ? action.host : []));
  return startOf(lesson.start).hosts.find(({ name }) => !switched.includes(name))?.name ?? firstHost(lesson);
}

function visitorLoop(lesson: Lesson, { port, hosts, domain, caFile }: Visitors): Task {
  // Only the first host has the certificate.
  const host = caFile === undefined ? steadyHost(lesson) : firstHost(lesson);
  const address = `${domain ?? hosts?.[0] ?? host}:${port}`;
  const target = caFile === undefined ? address : `--cacert ${shellWord(caFile)} https://${address}`;
  const command = `while sleep 0.5; do curl -s -m 2 -o /dev/null -w '%{http_code} ' ${target}; done`;
  return { kind: 'visitors', values: { host }, command };
}

/** The loop that stands in for the visitors that are left after some actions. */
export function visitorTasks(lesson: Lesson, actions: readonly Action[]): Task[] {
  const last = actions.findLast((action) => isOfType(action, 'visitors'));
  return last?.port === undefined ? [] : [visitorLoop(lesson, last)];
}

export const powerTask = (host: string, on: boolean): Task => ({
  kind: on ? 'powerOn' : 'powerOff',
  values: { host },
  command: powerCommand(host, on),
});

function taskOf(lesson: Lesson, action: Action): Task | undefined {
  if (typeof action === 'string' || !('type' in action)) return undefined;
  switch (action.type) {
    case 'power':
      return powerTask(action.host, action.on);
    case 'engine': {
      const { host, running } = action;
      const command = `systemctl ${running ? 'start' : 'stop'} docker`;
      return { kind: running ? 'startEngine' : 'stopEngine', values: { host }, command };
    }
    case 'link': {
      const [host, other] = action.between;
      const { address } = startOf(lesson.start).hosts.find(({ name }) => name === other)!;
      return { kind: action.cut ? 'cut' : 'mend', values: { host, other }, command: linkCommand(address, action.cut) };
    }
    case 'file.write':
      return { kind: 'edit', values: { host: action.host, path: action.path.replace(/^\/root\//, '') } };
    case 'request': {
      const form = action.form === undefined ? '' : `-d ${shellWord(action.form)} `;
      return { kind: 'browse', command: `curl ${form}${shellWord(action.url)}` };
    }
    case 'visitors':
      return visitorTasks(lesson, [action])[0];
    default:
      return undefined;
  }
}

/**
 * What solving a step takes besides typing its commands.
 * @param shown the command lines of its text
 */
export function solutionTasks(lesson: Lesson, { solution }: Step, shown: readonly string[]): Task[] {
  // A project's solution is only one of many, and its text has no commands.
  if (lesson.project) {
    const { folder } = lesson.project;
    return [
      { kind: 'project' },
      ...(folder === undefined ? [] : [{ kind: 'projectFiles', values: { folder } } as const]),
    ];
  }
  const typed = [...shown, ...solution.flatMap((action) => asCommand(lesson, action)?.line ?? [])];
  const programs = shown.map(programOf);
  const opensEditor = programs.includes('vi') || programs.includes('nano');
  const places = shown.flatMap((line) => shownLine(line).match(/<[A-Z-]*NODE>/g) ?? []);
  const tasks: Task[] = [
    // The page fills these placeholders with the tokens of the emulated swarm.
    ...['worker', 'manager']
      .filter((role) => typed.some((line) => line.includes(`{${role}-token}`)))
      .map((role): Task => ({ kind: 'token', values: { role } })),
    ...places.map((place): Task => ({ kind: 'node', values: { place } })),
    ...(programs.includes('vi') ? [{ kind: 'vi' } as const] : []),
    ...solution.flatMap((action) => taskOf(lesson, action) ?? []).filter(({ kind }) => kind !== 'edit' || !opensEditor),
    ...shown.flatMap((line): Task[] => {
      const program = missingProgram(line);
      return program === undefined ? [] : [{ kind: 'skip', values: { program } }];
    }),
  ];
  // A file is often saved several times.
  return [...new Map(tasks.map((task) => [JSON.stringify(task), task])).values()];
}
