import type { LabController } from '../../client/controller.ts';
import type { SavedLab } from '../../client/storage/saved-lab.ts';
import { isPlain } from '../../lab/script/guards.ts';
import { isHeader } from '../../lab/script/valid-header.ts';
import { isLine } from '../../lab/script/valid-input.ts';
import { second } from '../../lab/time.ts';
import { jsonIn } from '../../text/json.ts';

/* A frame's lab as its page stores it: JSON with `format: 1`, the script's `header` and `lines`, and the time, `now`. */

/** Undefined if it's no lab, or a damaged one. */
export function checkedLab(stored: unknown): SavedLab | undefined {
  if (!isPlain(stored)) return undefined;
  const { header, lines, now } = stored;
  const isWhole = isHeader(header) && Array.isArray(lines) && Number.isSafeInteger(now);
  return isWhole ? { header, lines: lines.filter(isLine), now: now as number } : undefined;
}

export function readStoredLab(text: string | undefined): SavedLab | undefined {
  const stored = jsonIn(text);
  return isPlain(stored) && stored['format'] === 1 ? checkedLab(stored) : undefined;
}

/** Milliseconds for which inputs are collected. The page can't ask once it's closing, so it needs each of them soon. */
const delay = 100;

interface Options {
  /** Further fields to store. */
  readonly extra?: () => object;
  /** Whether the passing of time is worth storing right now. */
  readonly savesTime?: () => boolean;
}

/**
 * Calls back with the lab's text after each change, and now and then while only time passes.
 * @returns a function to call when the extra fields have changed
 */
export function keepLab(
  lab: LabController,
  save: (text: string) => void,
  { extra, savesTime = () => true }: Options = {},
): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let savedAt = 0;
  const saveSoon = (): void => {
    timer ??= setTimeout(() => {
      timer = undefined;
      const { run, header } = lab;
      if (!run || !lab.isReady || lab.autosave.isTooLarge.peek()) return;
      savedAt = run.now;
      // While the reader looks at an earlier moment, the rest of the script is still theirs.
      save(JSON.stringify({ format: 1, header, lines: lab.lines, now: run.recording?.now ?? run.now, ...extra?.() }));
    }, delay);
  };
  lab.eachRun((run) => {
    run.on('line', saveSoon);
    run.on('ready', saveSoon);
    run.on('view', ({ clock }) => clock.now - savedAt > 2 * second && savesTime() && saveSoon());
  });
  return saveSoon;
}
