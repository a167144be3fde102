import { expect, test } from 'vitest';
import { advanceTo, createLab, runCommand, type Lab } from '../../../src/lab/index.ts';
import { sceneOf } from '../../../src/site/home/power-cut.ts';
import { pageLab } from '../../../src/ui/render/page-lab.ts';

async function homeLab(): Promise<Lab> {
  const { header, setup = [] } = pageLab('home')!;
  const lab = createLab(header);
  for (const input of setup)
    if (input.type === 'exec') await runCommand(lab, input.host, input.command);
    else lab.input(input);
  return lab;
}

/** Presses the page's button, and returns the scenes of the next `seconds`. */
async function press(lab: Lab, seconds: number): Promise<string[]> {
  const host = sceneOf(lab.view()).switches!;
  lab.input({ type: 'power', host, on: !lab.view().hosts[host]!.powered });
  const scenes = new Set<string>();
  for (let i = 0; i < seconds * 4; i++) {
    const { name, host: about } = sceneOf(lab.view());
    scenes.add(`${name} ${about}`.trim());
    await advanceTo(lab, lab.now + 250_000);
  }
  return [...scenes];
}

const cut = (host: string): string[] => ['unnoticed', 'replacing', 'recovered'].map((name) => `${name} ${host}`);

test('the power cut can be repeated, each time on a worker that has something to lose', async () => {
  const lab = await homeLab();
  expect(sceneOf(lab.view())).toEqual({ name: 'serving', host: 'swarm-worker1', switches: 'swarm-worker1' });
  expect(await press(lab, 30)).toEqual(cut('swarm-worker1'));
  expect(await press(lab, 20)).toEqual(['booting swarm-worker1', 'back swarm-worker1']);
  expect(await press(lab, 30)).toEqual(cut('swarm-worker2'));
});

test('a host that is back before the manager notices is never reported as replaced', async () => {
  const lab = await homeLab();
  await press(lab, 1);
  const scenes = await press(lab, 30);
  expect(scenes).toContain('starting');
  expect(scenes.at(-1)).toMatch(/^(serving|back) /);
});

test.each([
  'docker service rm shop',
  'docker service scale -d shop=1',
  'docker node update --availability drain swarm-worker1',
])('after `%s`, the page offers to start over', async (line) => {
  const lab = await homeLab();
  await runCommand(lab, 'swarm-manager', line);
  expect(sceneOf(lab.view())).toMatchObject({ name: 'changed', switches: undefined });
});
