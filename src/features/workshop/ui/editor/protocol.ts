import type { Mistake } from '../../../../course/mistakes.ts';
import type { LessonData } from '../../../../lessons/formats/data.ts';
import type { LessonText } from '../../../../ui/embedded/lesson-text.ts';
import type { ShownLine } from '../../../../lessons/run/shown.ts';
import type { Text } from '../../../../i18n/text.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import type { Draft } from './draft.ts';

/* What the editor exchanges with its workers (`../../worker`) and its preview (`../../embed`). */

/** Every job parses the draft. `record` then records its outputs, and `prove` does what `swarmbox prove` does. */
export interface Job {
  readonly kind: 'read' | 'record' | 'prove';
  readonly draft: Draft;
  /** The language to return the lesson in, such as `de`. All of them are checked. */
  readonly language: string;
}

export interface ParsedLesson {
  readonly data: LessonData;
  readonly documents: LessonText['documents'];
  /** For an exercise, its JSON and the commands that it types at the start. */
  readonly exercise?: { readonly source: string; readonly run: readonly string[] };
  /** The glossary's definitions of the terms that the text uses, by ID. */
  readonly terms: Readonly<Record<string, Text>>;
}

/** By `STEP/NAME`. */
export type Outputs = Readonly<Record<string, readonly ShownLine[]>>;

export interface JobResult {
  readonly mistakes: readonly Mistake[];
  readonly warnings?: readonly Mistake[];
  /** Also present if the only mistakes are dead links and unknown terms. */
  readonly lesson?: ParsedLesson;
  readonly outputs?: Outputs;
  /** Why the job couldn't be finished; empty if the worker didn't start. */
  readonly failure?: string;
}

/** What the preview should show. All messages to one frame have the same lab: see `needsNewLab`. */
export interface ToPreview extends ParsedLesson {
  readonly outputs: Outputs;
  readonly locale: Locale;
  readonly theme: 'light' | 'dark';
  /** The step at which a new lab starts. */
  readonly step: string | undefined;
}

export type FromPreview =
  /** The frame is ready for its first message. */
  | { readonly preview: 'waiting' }
  | { readonly preview: 'drawn' }
  | { readonly preview: 'failed' }
  | { readonly preview: 'step'; readonly step: string };
