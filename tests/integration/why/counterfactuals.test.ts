import { expect, it } from 'vitest';
import { judge, play, tally, type Verdict } from './scenarios.ts';

async function failuresIn(seeds: readonly number[]): Promise<Record<number, number>> {
  const failures: Record<number, number> = {};
  const all: Verdict[] = [];
  for (const seed of seeds) {
    const { script, findings } = await play(seed);
    const verdicts = await judge(script, findings);
    const { refuted } = tally(verdicts);
    if (refuted > 0) failures[seed] = refuted;
    all.push(...verdicts);
  }
  const { sets, withdrawn, untested, questions, blameless, blamelessReadyNodes, unknown, controls, controlsSurvived } =
    tally(all);
  // Blaming nothing would pass every counterfactual, and so would outcomes that any change upsets.
  expect((blameless - blamelessReadyNodes + unknown) / questions).toBeLessThan(0.02);
  // The page shows its answer before any counterfactual, so that must seldom need a correction.
  expect((withdrawn + untested) / sets).toBeLessThan(0.05);
  expect(controlsSurvived / controls).toBeGreaterThan(0.7);
  return failures;
}

it('changes the outcome by leaving out what was blamed', { tags: 'slow' }, async () => {
  expect(await failuresIn([2, 13, 36])).toEqual({});
});

it('does so in many scenarios', { tags: 'full' }, async () => {
  expect(await failuresIn(Array.from({ length: 60 }, (_, n) => n + 1))).toEqual({});
});

const threeManagers = [
  '# nodes: manager1=192.168.99.101 manager2=192.168.99.102 manager3=192.168.99.103',
  '! swarm manager1 manager2 manager3',
];

it('refutes a wrong blame, and one of two sufficient causes', { tags: 'full' }, async () => {
  const { script, findings } = await play(1, [
    ...threeManagers,
    '$ docker node update --label-add zone=a manager1',
    '! powerdown manager2',
    '! stop manager3',
    '~ 2',
    '! powerdown manager3',
    '~ 40',
  ]);
  const finding = findings.find(({ outcome }) => outcome === 'manager1 leaderless')!;
  const both = finding.explanation.blamed.find((set) => set.length === 2)!;
  const label = script.lines.find(({ input }) => input.type === 'exec' && input.command.includes('--label-add'))!;
  const planted = [[label.seq], both.slice(1)];
  const [verdict] = await judge(script, [
    { ...finding, explanation: { ...finding.explanation, blamed: [both, ...planted] } },
  ]);
  expect(verdict!.refuted).toEqual(planted);
});

it('knows why a manager went Down when only its link to the leader was cut', { tags: 'full' }, async () => {
  const { findings } = await play(1, [
    ...threeManagers,
    '$ docker node update --availability drain manager3',
    '$ docker service create --name service0 --constraint node.hostname!=manager1 nginx:latest',
    '$ docker node update --availability active manager3',
    '! cut manager1 manager2',
    '~ 40',
  ]);
  expect(findings.find(({ outcome }) => outcome.startsWith('service0.1'))?.explanation.answer).toContain('was cut');
});
