import { threadsOf } from '../../cli/threads.ts';
import { jobProver } from '../../course/prove/proof-jobs.ts';

/** A thread has to load the emulator and read the lesson, which takes as long as this many parts of a proof. */
const leastWork = 60;

export const proofThreads = threadsOf(import.meta.url, jobProver());

export const threadsFor = (work: number): typeof proofThreads | undefined =>
  proofThreads.count > 1 && work >= leastWork ? proofThreads : undefined;
