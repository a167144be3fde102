// @module-tag slow
import { expect, test } from 'vitest';
import { runCommand } from '../../../../../src/lab/index.ts';
import type { Thing } from '../../../../../src/ui/lab/map/model/things.ts';
import { factsOf } from '../../../../../src/ui/lab/pointing/facts.ts';
import { offersFor } from '../../../../../src/ui/lab/pointing/offers.ts';
import { pointing } from '../../../../../src/ui/words/en/pointing.ts';
import { DrawnLab } from '../diagrams/drawn-lab.ts';

test('every command that is offered works on its host', async () => {
  const drawn = DrawnLab.of(3);
  await drawn.run('docker network create -d overlay --attachable back');
  await drawn.run('echo x | docker secret create key -; echo x | docker config create site.conf -');
  await drawn.run(
    'docker service create --name web --network back --secret key --config site.conf --mount src=data,dst=/d ' +
      '-p 80:80 --constraint node.hostname==swarm-worker1 nginx',
  );
  await drawn.run('docker swarm leave; docker network create own; docker run -d --name solo nginx', 'swarm-worker2');
  await drawn.wait(1);
  const view = drawn.lab.view();
  const things: Thing[] = [
    ...['back', 'own', 'ingress'].map((key) => ({ kind: 'network', key }) as const),
    ...Object.keys(view.hosts).map((key) => ({ kind: 'node', key }) as const),
    { kind: 'volume', key: 'data' },
    { kind: 'secret', key: 'key' },
    { kind: 'config', key: 'site.conf' },
    { kind: 'container', key: Object.values(view.containers).find(({ name }) => name === 'solo')!.id },
    { kind: 'task', key: Object.keys(view.swarm!.tasks)[0]! },
    { kind: 'service', key: 'web' },
  ];
  const offers = things.flatMap((thing) => offersFor(thing, view, 'swarm-worker2'));
  for (const { host, line } of offers) {
    // There's no terminal here for a shell to read.
    const { exit, stderr } = await runCommand(drawn.lab, host, line.replace(/ -it (.*)/, ' $1 -c true'));
    expect(exit, `${host}: ${line}\n${stderr}`).toBe(0);
  }
  expect(new Set(offers.map(({ purpose }) => purpose))).toEqual(new Set(Object.keys(pointing.purposes)));
  for (const thing of [things[0]!, ...things.slice(6, 9)]) expect(factsOf(thing, view).usedBy).toBe('web');
});

test("the swarm's commands go to a manager that works", async () => {
  const drawn = DrawnLab.of(3, 3);
  await drawn.run('docker service create --name web nginx');
  const [first, second, third] = Object.keys(drawn.lab.view().hosts) as [string, string, string];
  const hostFrom = (preferred: string): string | undefined =>
    offersFor({ kind: 'service', key: 'web' }, drawn.lab.view(), preferred)[0]?.host;
  expect(hostFrom(second)).toBe(second);
  await drawn.wait(30, { type: 'power', host: first, on: false });
  expect([second, third]).toContain(hostFrom(first));
  await drawn.wait(30, { type: 'power', host: second, on: false });
  expect(hostFrom(third)).toBeUndefined();
});
