import { expect, test } from 'vitest';
import { advanceTo, createLab, headerOf, type Input, type Probe } from '../../../src/lab/index.ts';
import { runProbes } from '../../../src/lab/run/probe.ts';

const second = 1_000_000;
const trial = { after: second, skip: second, timeout: 60 * second };
const probe: Probe = { type: 'command', host: 'one', command: 'sleep 9; echo done', trial };

test.each<[string, Input, (string | undefined)[]]>([
  ['is abandoned after a command', { type: 'exec', id: 'a', host: 'one', command: 'true' }, []],
  ['continues after a mark', { type: 'mark', name: 'hint 0.1' }, ['done\n']],
])('a running trial %s', async (_, input, outputs) => {
  const lab = createLab(headerOf({ hosts: [{ name: 'one', address: '192.168.99.101' }] }, 'trial'));
  let checks = 0;
  const work = runProbes(lab, [probe], undefined, () => checks++ === 0);
  let next = work.next();
  lab.input(input);
  await advanceTo(lab, lab.now + second);
  for (; !next.done; next = work.next()) await advanceTo(next.value, next.value.now);
  expect(next.value.map(({ text }) => text)).toEqual(outputs);
});
