import type { Input } from '../../src/lab/index.ts';
import { terminalOf } from '../../src/lab/script/tabs.ts';
import { second } from '../../src/lab/time.ts';
import { withoutDrills } from '../../src/lessons/model/drills.ts';
import type { SharedLab } from '../../src/sharing/index.ts';
import { typedSolutions } from '../integration/course/typed-solutions.ts';
import { readLesson } from './content.ts';

/** The lab of a learner who has tested the first project, and forgot only `DB_HOST`. */
export async function forgetfulShop(): Promise<SharedLab> {
  const project = await readLesson('shop-servers');
  const step = project.steps[0]!;
  const solution = step.solution.map((each) => (typeof each === 'string' ? each.replace(/-e DB_HOST=\S+ /, '') : each));
  const labs = await typedSolutions({ ...project, steps: [{ ...withoutDrills(step), solution }] });
  const { script, until } = labs.get(step.id)!;
  const terminal = terminalOf('swarm-manager');
  const inputs: Input[] = [
    { type: 'terminal.open', terminal, host: 'swarm-manager', cols: 80, rows: 24 },
    { type: 'terminal.input', terminal, data: 'docker service ls\r' },
    { type: 'drill.request' },
  ];
  const more = inputs.map((input, i) => ({ at: until + i * 15 * second, seq: script.lines.length + i, input }));
  return { script: { ...script, lines: [...script.lines, ...more] }, until: until + 35 * second };
}
