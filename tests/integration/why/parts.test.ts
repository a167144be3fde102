import { expect, it } from 'vitest';
import { Explainer } from '../../../src/lab/why/explainer.ts';
import { ask } from '../../../src/why/ask.ts';
import { play } from './cases/play.ts';

it('says what a part of Swarm is where an explanation first names it', async () => {
  const { lab } = await play(['docker service create -d --name web nginx', 15], 'web');
  const explainer = new Explainer(lab);
  const detailsOf = async (name: string, language: 'en' | 'ko'): Promise<string> =>
    (await ask(explainer, { about: 'name', name }, language))!.events.map(({ detail }) => detail).join(' ');
  expect(await detailsOf('web', 'ko')).toContain('오케스트레이터는');
  expect((await detailsOf('web.1', 'en')).match(/The \w+ is the part of/g)).toEqual([
    'The orchestrator is the part of',
    'The scheduler is the part of',
    'The agent is the part of',
  ]);
});
