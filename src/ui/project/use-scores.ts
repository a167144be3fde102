import { useEffect, useState } from 'preact/hooks';
import type { Step } from '../../lessons/model/schema.ts';
import { useLab } from '../lab/context.tsx';
import { SafeStore } from '../storage/safe-store.ts';
import { BestResults, type Results } from './best-results.ts';
import type { Requirement } from './requirements.ts';

export interface Score {
  readonly of: 'noticed' | 'lost';
  readonly own: number;
  readonly ours: number;
}

/** For each check, the learner's best result beside the author's. Only a test that is passed whole counts. */
export function useScores({ id, checks }: Step, rows: readonly Requirement[]): (Score | undefined)[] {
  const { lesson: runner, store } = useLab();
  const [kept] = useState(() => new BestResults(runner!.lesson.id, id, new SafeStore(store.values)));
  const [own, setOwn] = useState(() => kept.all);
  const isPassed = rows.every(({ state }) => state === 'met');
  const results = checks.flatMap(({ name, best }, i) => {
    const report = rows[i]?.run?.report;
    return isPassed && best && report ? [[name, report[best.of]]] : [];
  });
  const latest = JSON.stringify(Object.fromEntries(results));
  useEffect(() => setOwn(kept.add(JSON.parse(latest) as Results)), [kept, latest]);
  return checks.map(({ name, best, promisedIn }) =>
    best && promisedIn === undefined && name in own ? { of: best.of, own: own[name]!, ours: best.n } : undefined,
  );
}
