/** One module from each of the worker's files that commands need: see scripts/build/worker-chunks.ts. */
const files = [
  () => import('../../emulator/bash/language.ts'),
  () => import('../../emulator/programs/text/cat.ts'),
  () => import('../../emulator/images/nginx/server.ts'),
];

/** Fetches the rest of the emulator in parallel, for a lab that is about to need it and will try again if this fails. */
export function fetchAllAtOnce(): void {
  for (const file of files) file().catch(() => undefined);
}

/** Fetches the rest of the emulator one file at a time, so that `docker` is ready first on a slow connection. */
export async function fetchInTurn(): Promise<void> {
  for (const file of files) await file();
}
