import type { Script, View } from '../../lab/index.ts';
import type { StoredTest } from '../drills/stored-test.ts';
import type { Micros } from '../phase.ts';

/* What is stored of a lab, and under which keys. */

/** What the page showed of a lab. It spares the learner a wait, and can always be worked out from the script again. */
export interface Snapshot {
  /** The last rows of each host's terminal. */
  readonly terminals: ReadonlyMap<string, string>;
  /** The host whose terminal was shown. */
  readonly host: string;
  /** Absent for the largest swarms. */
  readonly view: View | undefined;
  readonly test?: StoredTest | undefined;
  /** The build of the site that made the view and the test. No other build uses them. */
  readonly build: string;
}

export interface SavedLab extends Script {
  /** The lab's time when it was saved. */
  readonly now: Micros;
  /** About when the learner last changed it, in milliseconds since the Unix epoch. Labs from before 1.0.0 may lack it. */
  readonly saved?: number;
  /** Labs from files lack it, and those from before 1.0.0 may. */
  readonly picture?: Snapshot | undefined;
}

/** A lab that another one has replaced. The learner can return to it. */
export interface EarlierLab {
  readonly key: string;
  readonly lab: SavedLab;
}

/** The time up to which a saved lab is replayed. */
export const endOf = ({ now, lines }: SavedLab): Micros => Math.max(now, lines.at(-1)?.at ?? 0);

/** The key of an earlier lab of a name. The current lab's key is the name itself. */
export const earlierKey = (name: string, saved: number): string => `earlier/${name}/${saved}`;

/** The name and the time in the key of an earlier lab; undefined for any other key. */
export function parseEarlierKey(key: string): { name: string; saved: number } | undefined {
  const [, name, saved] = /^earlier\/(.*)\/(\d+)$/s.exec(key) ?? [];
  return name === undefined ? undefined : { name, saved: Number(saved) };
}

/** The key of the lab in which a step was solved. Hand-ins contain these labs. */
export const solutionKey = (lesson: string, step: string): string => `solved ${lesson}/${step}`;

export const isSolutionKey = (key: string): boolean => key.startsWith('solved ');
