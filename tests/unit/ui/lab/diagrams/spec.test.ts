import { expect, test } from 'vitest';
import { DrawnLab, symbolsOf, wordsOf } from './drawn-lab.ts';

test.each([
  ['--replicas 2 nginx', '1:new 2:new', '2/2'],
  ['--replicas 3 --replicas-max-per-node 1 nginx', '1:new 2:new 3:pending', '2/3\u2002Pending'],
  ['--restart-condition none alpine false', '1:pending', '0/1'],
  ['--mode global nginx', 'new new', '2/2'],
  ['--replicas 0 nginx', '', '0/0'],
  ['--replicas 12 nginx', '1:new 2:new 3:new 4:new 5:new 6:new 7:new 8:new 9:new 10:new', '…,12/12'],
  ['--mode replicated-job --replicas 5 --max-concurrent 2 alpine sleep 10', 'done done 2:new 3:new pending', '2/5'],
])('the spec of a service with %s has the places "%s"', async (options, places, count) => {
  const lab = DrawnLab.of(2);
  await lab.run(`docker service create -d --name web ${options}; sleep 17`);
  const { above } = await lab.picture('replicas');
  const drawn = symbolsOf(above).map(
    ({ label, look, isDone }) => (label ? `${label}:` : '') + (isDone ? 'done' : look!),
  );
  expect(drawn.join(' ')).toBe(places);
  expect(wordsOf(above).join()).toContain(`,${count},`);
});
