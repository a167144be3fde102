import { threadsOf } from '../../../cli/threads.ts';
import { runTrial } from '../model/index.ts';

export const trialThreads = threadsOf(import.meta.url, runTrial);
