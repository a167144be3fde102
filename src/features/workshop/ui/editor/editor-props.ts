import type { Locale } from '../../../../ui/words/index.ts';
import type { LessonEditorWords } from '../../words/index.ts';
import type { Session } from './session.ts';

/** What the parts of the editor share. */
export interface EditorProps {
  readonly session: Session;
  /** The address of the folder of embedded labs. */
  readonly embed: string;
  readonly locale: Locale;
  readonly t: Readonly<Record<'loading' | 'failed' | 'copy' | 'copied', string>>;
  readonly w: LessonEditorWords;
}
