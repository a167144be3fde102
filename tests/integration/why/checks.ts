import { expect } from 'vitest';
import { second } from '../../../src/emulator/sim/index.ts';
import { advanceTo, runCommand, type Lab, type ScriptLine } from '../../../src/lab/index.ts';
import { Explainer } from '../../../src/lab/why/explainer.ts';
import type { WhyQuestion } from '../../../src/lab/why/types.ts';
import { ask } from '../../../src/why/ask.ts';
import type { Explanation } from '../../../src/why/types.ts';

export const textOf = ({ input }: ScriptLine): string =>
  input.type === 'exec' ? input.command : Object.values(input).join(' ');

async function replayed(lab: Lab): Promise<Lab> {
  const copy = lab.blankCopy();
  copy.replay(lab.script().lines);
  await advanceTo(copy, lab.now);
  return copy;
}

/** Asks a question, and checks what has to hold for every explanation. */
export async function checked(lab: Lab, question: WhyQuestion): Promise<Explanation> {
  await advanceTo(lab, lab.now);
  const explainer = new Explainer(lab);
  const { copy } = explainer;
  const [english, korean] = [(await ask(explainer, question))!, (await ask(explainer, question, 'ko'))!];

  expect(copy.cluster.clock.steps).toBe(lab.cluster.clock.steps);
  // A view without a leader shows the last one that was observed, so that takes a lab which nobody has looked at either.
  expect(copy.digest()).toBe((lab.view().swarm?.leader ? lab : await replayed(lab)).digest());
  for (const { question: title, answer, events, table } of [english, korean]) {
    const cells = table?.rows.flatMap((row) => row.cells) ?? [];
    for (const sentence of [title, answer, ...cells, ...events.flatMap(({ text, detail = '' }) => [text, detail])])
      expect.soft(sentence.replace(/`[^`]+`/g, 'code'), sentence).not.toMatch(/[{}`]|undefined|NaN|\(\)| \./);
  }
  for (const { host, line } of english.commands) {
    const { exit, stderr } = await runCommand(copy, host, line, { limit: 30 * second });
    // Some show the problem by failing, such as `ping`, and `ls` of a missing path.
    const complaint = line.startsWith('ls ') || (line.includes('tcpdump') && exit !== 127) || exit === 0 ? '' : stderr;
    expect.soft(exit === -1 ? 'hangs' : complaint, `${host}: ${line}`).toBe('');
  }
  return english;
}
