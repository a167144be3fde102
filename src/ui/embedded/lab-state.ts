import { isByLearner } from '../../client/script.ts';
import type { SavedLab } from '../../client/storage/saved-lab.ts';
import { isPlain } from '../../lab/script/guards.ts';
import { jsonIn } from '../../text/json.ts';

/* The state of a lab with `remember`, as JSON: a stored lab (stored-lab.ts) with the other fields of `LabState` beside its own. */

type EarlierLab = SavedLab & { readonly saved: number };

/** Only the outlines of its labs are checked. A frame checks the rest before it replays one. */
export interface LabState {
  readonly lab: SavedLab | undefined;
  /** Newest first. No two have the same time. */
  readonly earlier: readonly EarlierLab[];
  /** For the poster, the step on screen and the solved ones. */
  readonly step?: string | undefined;
  readonly solved: readonly string[];
  /** As the site stores it. */
  readonly progress?: string | undefined;
  /** The JSON of the exercise, if the frame shows one. */
  readonly exercise?: string | undefined;
  /** The files that passed projects, under the keys that the site has for them. */
  readonly files: Readonly<Record<string, string>>;
}

const textIn = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined);
const listIn = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

function labIn(value: unknown): SavedLab | undefined {
  if (!isPlain(value)) return undefined;
  const { header, lines, now } = value;
  const hasLines = Array.isArray(lines) && lines.every((line) => isPlain(line) && isPlain(line['input']));
  return hasLines && isPlain(header) ? ({ header, lines, now } as unknown as SavedLab) : undefined;
}

/** Never throws: whatever is damaged counts as absent. */
export function readState(text: string): LabState {
  const stored = jsonIn(text);
  const fields = isPlain(stored) && stored['format'] === 1 ? stored : {};
  const files = Object.entries(isPlain(fields['files']) ? fields['files'] : {});
  return {
    lab: labIn(fields),
    earlier: listIn(fields['earlier']).flatMap((each) => {
      const [lab, { saved }] = [labIn(each), Object(each) as { saved?: unknown }];
      return lab && Number.isSafeInteger(saved) ? { ...lab, saved: saved as number } : [];
    }),
    step: textIn(fields['step']),
    solved: listIn(fields['solved']).flatMap((step) => textIn(step) ?? []),
    progress: textIn(fields['progress']),
    exercise: textIn(fields['exercise']),
    files: Object.fromEntries(files.filter((entry): entry is [string, string] => typeof entry[1] === 'string')),
  };
}

export const writeState = ({ lab, step, solved, progress, exercise, earlier, files }: LabState): string =>
  JSON.stringify({ format: 1, ...lab, step, solved, progress, exercise, earlier, files });

/** A state whose lab has become an earlier lab, so that a new one starts. */
export function withoutLab({ lab, earlier, ...rest }: LabState): LabState {
  const saved = Math.max(Date.now(), ...earlier.map((other) => other.saved + 1));
  return { ...rest, lab: undefined, earlier: lab?.lines.some(isByLearner) ? [{ ...lab, saved }, ...earlier] : earlier };
}
