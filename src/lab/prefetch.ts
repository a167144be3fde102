/** One module from each of the worker's files that commands need: see scripts/worker-chunks.ts. */
const files = [
  () => import('../emulator/bash/language.ts'),
  () => import('../emulator/programs/text/cat.ts'),
  () => import('../emulator/images/nginx-server.ts'),
];

/* Nothing waits for these downloads. If one fails, the first command that needs it tries again. */

/** Fetches the rest of the emulator in parallel, for a lab that is about to need it. */
export function fetchAllAtOnce(): void {
  for (const file of files) file().catch(() => undefined);
}

/** Fetches the rest of the emulator while the learner reads. On a slow connection, `docker` is then ready first. */
export async function fetchInTurn(): Promise<void> {
  for (const file of files) await file().catch(() => undefined);
}
