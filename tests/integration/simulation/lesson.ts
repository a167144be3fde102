import { headerOf, type Input, type LabHeader, type ScriptLine, type View } from '../../../src/lab/index.ts';
import { stateless } from '../../../src/lessons/checks/predicate.ts';
import type { Lesson, Step } from '../../../src/lessons/model/schema.ts';

/* The simulation's lesson. Each step is solved by creating a volume that has the step's name. */

export const hosts = ['left', 'right'] as const;

export const header: LabHeader = headerOf(
  { hosts: hosts.map((name, i) => ({ name, address: `192.168.99.${101 + i}` })) },
  'simulation',
);

export const hostOfStep = (step: string): string => (step === 'two' ? 'right' : 'left');

export const isGoalMet = (step: string, view: View | undefined): boolean =>
  view?.hosts[hostOfStep(step)]?.volumes.includes(step) ?? false;

function stepOf(id: string): Step {
  const text = { en: id, ko: id };
  return {
    id,
    title: text,
    goal: text,
    hint: text,
    checks: [stateless(id, (view) => ({ met: isGoalMet(id, view) }))],
    solution: [{ host: hostOfStep(id), line: `docker volume create ${id}` }],
  };
}

export const lesson: Lesson = {
  id: 'volumes',
  number: 1,
  title: { en: 'Volumes', ko: '볼륨' },
  minutes: 1,
  start: header.topology,
  steps: [
    stepOf('one'),
    { ...stepOf('two'), setup: ['sleep 2', { host: 'right', line: 'docker volume create prepared' }] },
    stepOf('three'),
  ],
};

/** The simulated learner numbers each input: keys end with a shell comment, and a clock fault has it as its skew. */
export function numberOf(input: Input): number | undefined {
  if (input.type === 'terminal.input') return Number(/#(\d+)/.exec(input.data)![1]);
  return input.type === 'clock' ? input.skew : undefined;
}

export const numbersIn = (lines: readonly ScriptLine[]): number[] =>
  lines.flatMap(({ input }) => numberOf(input) ?? []);
