import { effect, signal } from '@preact/signals';
import { firstHost } from '../../lessons/model/actions.ts';
import { stepFor } from '../../lessons/model/revisions.ts';
import type { FromLab } from '../../lab/index.ts';
import type { CommandResult, LabRequest, SolvedStep } from './messages.ts';
import { readFile } from '../../client/files.ts';
import type { LessonRunner } from '../../client/lesson-runner.ts';
import type { LabPage } from '../lab/lab-page.ts';

type CommandDone = Extract<FromLab, { type: 'exec.done' }>;
type Asked<T extends LabRequest['type']> = Extract<LabRequest, { type: T }>;

/** What the embedding page may ask of a running lab. All of it waits until the step has been prepared. */
export interface PageRequests {
  /** Queues a command for the first host's terminal. */
  type: (line: string) => Promise<void>;
  exec: (request: Asked<'exec'>) => Promise<CommandResult>;
  read: (request: Asked<'read'>) => Promise<string | undefined>;
  write: (request: Asked<'write'>) => Promise<void>;
  goal: (request: Asked<'goal'>) => Promise<SolvedStep>;
}

/** The number of steps with conditions that are not solved, apart from this one. */
export const leftBeside = ({ lesson, progress }: LessonRunner, step: string): number =>
  lesson.steps.filter(({ id, checks }) => id !== step && checks.length > 0 && !progress.isSolved(id)).length;

/** Resolves once a condition of signals holds. */
function until(holds: () => boolean): Promise<void> {
  return new Promise((resolve) => {
    const stop = effect(() => {
      if (!holds()) return;
      resolve();
      // The first call of the effect comes before it has returned.
      queueMicrotask(() => stop());
    });
  });
}

/**
 * @param beforeCommand called before a command runs outside the terminals
 * @returns the requests, and the function to call whenever a new lab has its first prompt
 */
export function answerPage(
  page: LabPage,
  runner: LessonRunner,
  beforeCommand?: () => void,
): { requests: PageRequests; prompted: () => void } {
  const { lab, commands } = page;
  const { lesson } = runner;
  const hosts = page.hosts.map(({ name }) => name);
  const hasPrompt = signal(false);
  const ready = (): Promise<void> => until(() => hasPrompt.value && lab.isReady);
  let count = 0;
  lab.eachRun(() => (hasPrompt.value = false));
  const known = (host = firstHost(lesson)): string => {
    if (hosts.includes(host)) return host;
    throw new Error(`no host "${host.slice(0, 60)}": ${hosts.join(', ')}`);
  };
  const absolute = (path: string): string => {
    if (path.startsWith('/')) return path;
    throw new Error(`"${path.slice(0, 60)}" must be a path from the root, such as /root/compose.yaml`);
  };
  const requests: PageRequests = {
    type: async (line) => {
      await ready();
      for (const each of line.split('\n')) commands.add({ host: firstHost(lesson), line: each, isRaw: true });
    },
    exec: async ({ line, host }) => {
      const on = known(host);
      await ready();
      beforeCommand?.();
      const id = `page ${++count}`;
      const done = await lab.ask(
        { type: 'input', input: { type: 'exec', id, host: on, command: line } },
        (message): message is CommandDone => message.type === 'exec.done' && message.id === id,
      );
      if (!done) throw new Error('exec: the lab has begun again');
      return { stdout: done.stdout, stderr: done.stderr, exitCode: done.exit };
    },
    read: async ({ path, host }) => {
      const [on, file] = [known(host), absolute(path)];
      await ready();
      const answer = await readFile(lab, on, file);
      if (!answer) throw new Error('read: the lab has begun again');
      return answer.content;
    },
    write: async ({ path, content, host }) => {
      const [on, file] = [known(host), absolute(path)];
      await ready();
      lab.send({ type: 'file.write', host: on, path: file, content });
    },
    goal: async ({ step: name = runner.shownStep }) => {
      const step = stepFor(lesson, name)?.id ?? name;
      if (!lesson.steps.some(({ id, checks }) => id === step && checks.length > 0))
        throw new Error(`no step "${step.slice(0, 60)}" with a goal`);
      await until(() => runner.progress.isSolved(step));
      return { step, left: leftBeside(runner, step) };
    },
  };
  return { requests, prompted: () => (hasPrompt.value = true) };
}
