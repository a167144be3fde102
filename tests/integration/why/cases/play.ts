import { second } from '../../../../src/emulator/sim/index.ts';
import { advanceTo, createLab, headerOf, topologyOf, type View } from '../../../../src/lab/index.ts';
import type { WhyQuestion } from '../../../../src/lab/why/types.ts';
import type { Step } from './steps.ts';

function questionFor(subject: string, { swarm, requests }: View, command: number): WhyQuestion {
  if (subject === 'command') return { about: subject, id: command };
  if (subject === 'request') return { about: subject, id: requests.at(-1)!.id };
  if (subject === 'visit') return { about: subject };
  if (subject === 'first task') return { about: 'task', id: Object.keys(swarm!.tasks)[0]! };
  const updated = Object.values(swarm?.services ?? {}).find(({ name }) => subject === `update ${name}`);
  return updated ? { about: 'update', id: updated.id } : { about: 'name', name: subject };
}

/** Takes a case's steps in a new swarm. `seqs` has the last script line of each step. */
export async function play(steps: readonly Step[], subject: string) {
  const lab = createLab(headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'why'), { publishes: false });
  const wait = (seconds: number) => advanceTo(lab, lab.now + seconds * second);
  let command = 0;
  lab.output.subscribe((message) => {
    if (message.type === 'command') command = message.id;
  });
  const seqs: number[] = [];
  for (const [n, step] of steps.entries()) {
    if (typeof step === 'string') {
      const [, host = 'manager', line] = /^(?:(\w+)# )?(.*)/.exec(step)!;
      lab.input({ type: 'terminal.open', terminal: `t${n}`, host: `swarm-${host}`, cols: 200, rows: 40 });
      await wait(0.5);
      lab.input({ type: 'terminal.input', terminal: `t${n}`, data: `${line}\r` });
    } else if (typeof step === 'object') lab.input(step);
    await wait(typeof step === 'number' ? step : typeof step === 'string' ? 2 : 0);
    seqs.push(lab.script().lines.length - 1);
  }
  return { lab, seqs, question: questionFor(subject, lab.view(), command) };
}
