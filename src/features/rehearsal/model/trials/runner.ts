import { Pool, type Threads } from '../../../../threads/pool.ts';
import { runTrial, type Trial, type TrialResult } from './trial.ts';

export type TrialThreads = Threads<Trial, TrialResult>;

/** Each thread has to load and warm up the emulator, which takes longer than the trials of a swarm with fewer tasks. */
const fewestTasks = 30;

/** Whether threads would be faster for a swarm with this many tasks. */
export const isWorthThreads = ({ count }: TrialThreads, tasks: number): boolean => count > 1 && tasks >= fewestTasks;

/** Runs the what-if trials of one rehearsal. The results are in their order, and the same with and without threads. */
export async function runAll(
  trials: readonly Trial[],
  onStart: (name: Trial['name'], done: number) => void,
  threads?: TrialThreads,
): Promise<TrialResult[]> {
  let done = 0;
  const counted = (run: typeof runTrial) => async (trial: Trial) => {
    onStart(trial.name, done);
    const result = await run(trial);
    done++;
    return result;
  };
  const start: TrialThreads['start'] = () => {
    const { run, stop } = threads!.start();
    return { run: counted(run), stop };
  };
  const pool = new Pool(counted(runTrial), threads && { ...threads, start });
  try {
    return await Promise.all(trials.map((trial) => pool.run(trial)));
  } finally {
    pool.close();
  }
}
