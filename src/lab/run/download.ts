import type { DownloadDelay } from '../port.ts';

/** Milliseconds after which a download counts as slow. */
const patience = 700;
/** Milliseconds between two attempts, at first and at most. */
const [firstPause, longestPause] = [500, 4000];

/**
 * Repeats a download until it succeeds or is no longer wanted.
 * @param report called when the download turns out to be slow or fails, and with undefined when such a delay is over
 */
export async function awaitDownload(
  attempt: () => Promise<void>,
  report: (delay: DownloadDelay | undefined) => void = () => undefined,
  isWanted: () => boolean = () => true,
): Promise<void> {
  let delay: DownloadDelay | undefined;
  const change = (next: DownloadDelay | undefined): void => {
    if (next !== delay && isWanted()) report((delay = next));
  };
  const timer = setTimeout(() => change(delay ?? 'slow'), patience);
  for (let pause = firstPause; isWanted(); pause = Math.min(2 * pause, longestPause))
    try {
      await attempt();
      break;
    } catch {
      change('failing');
      await new Promise((resume) => setTimeout(resume, pause));
    }
  clearTimeout(timer);
  change(undefined);
}
