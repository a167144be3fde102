// @module-tag slow
import { expect, it } from 'vitest';
import { second } from '../../../src/emulator/sim/index.ts';
import { advanceTo, createLab, headerOf, topologyOf } from '../../../src/lab/index.ts';
import { runCounterfactuals } from '../../../src/lab/why/counterfactuals.ts';
import { Explainer } from '../../../src/lab/why/explainer.ts';
import * as library from '../../../src/library/index.ts';
import { askAndTest, finish } from '../../../src/why/ask.ts';

const create = 'docker service create -d --name web nginx';

async function typed(...lines: string[]) {
  const lab = createLab(headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'why'), { publishes: false });
  lab.input({ type: 'terminal.open', terminal: 't', host: 'swarm-manager', cols: 80, rows: 24 });
  for (const line of lines) {
    await advanceTo(lab, lab.now + second);
    lab.input({ type: 'terminal.input', terminal: 't', data: `${line}\r` });
  }
  await advanceTo(lab, lab.now + 20 * second);
  return lab;
}

it('names a command that would have taken over', async () => {
  const lab = library.createLab();
  await lab.run(create);
  await lab.run('docker service rm web');
  await lab.run('docker service ls -q | xargs docker service rm');
  await lab.run('sleep 1');
  const { blamed, experiments } = await lab.why('web');
  expect(blamed).toEqual([[1, 2]]);
  expect(experiments).toMatchObject([
    { result: 'overdetermined', others: [{ quote: 'docker service ls -q | xargs docker service rm' }] },
  ]);
});

it('leaves out a command that was typed ahead over two lines, and says what happens instead', async () => {
  const lab = await typed(create, 'sleep 4; docker service scale -d web=2', 'docker service \\', 'scale -d web=3');
  const digest = lab.digest();
  const explanation = await askAndTest(new Explainer(lab), { about: 'name', name: 'web' });
  expect(explanation?.experiments).toMatchObject([{ without: [4], text: 'Without event 1, `web` would be at 2/2.' }]);
  expect(lab.digest()).toBe(digest);
});

it('clears an input that made no difference', async () => {
  const lab = await typed(create, 'ls');
  const { claim } = await finish(new Explainer(lab).ask({ about: 'name', name: 'web' }));
  const work = runCounterfactuals(lab, { ...claim!, blamed: [[2], [1]] });
  expect(await finish(work)).toMatchObject([{ result: 'same' }, { result: 'different' }]);
});

it('says what it left untested in a lab that takes too long to replay', async () => {
  const lab = await typed(create);
  const { claim } = await finish(new Explainer(lab).ask({ about: 'name', name: 'web' }));
  expect(await finish(runCounterfactuals(lab, { ...claim!, cost: 1e9 }))).toMatchObject([{ result: 'untested' }]);
});

it('blames all deployments of a faulty file, without reporting that the service needs one', async () => {
  const deploys = Array<string>(6).fill('docker stack deploy -c s.yml app');
  const lab = await typed(
    `echo 'services: { web: { image: nginx, deploy: { placement: { constraints: [disk==ssd] } } } }' > s.yml`,
    ...deploys,
  );
  expect(await askAndTest(new Explainer(lab), { about: 'name', name: 'app_web' })).toMatchObject({
    blamed: [[2, 3, 4, 5, 6, 7]],
    experiments: [],
  });
});

it('answers the question that was asked', async () => {
  const lab = await typed('docker node promote swarm-worker1', 'sleep 5', 'ssh swarm-worker1 poweroff');
  const explanation = await askAndTest(new Explainer(lab), { about: 'name', name: 'swarm-manager' });
  expect(explanation?.experiments?.[0]?.text).toContain('would have a leader');
});
