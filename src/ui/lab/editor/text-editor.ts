import type { OpenFile } from './editor.ts';
import type { Messages } from '../../words/index.ts';

/** An error in the open file: its line, counted from 1, and Docker's message. */
export interface ShownFault {
  line: number;
  message: string;
}

/** The properties of both text editors. They read and change the text through state/editor.ts. */
export interface TextEditorProps {
  file: OpenFile;
  /** The accessible name of the text field. */
  label: string;
  /** An error to mark, which a command has reported. */
  fault: ShownFault | undefined;
  /** Called by an editor that checks the text itself, with the first error or none. */
  onCheck: (first: ShownFault | undefined) => void;
  t: Messages;
}

/**
 * Whether the device gets the light editor: Monaco does not support touch screens. A phone with a pen is still a phone.
 */
export const isTouchDevice = (): boolean => {
  const matches = (query: string): boolean => matchMedia(query).matches;
  return matches('(pointer: coarse)') && (matches('(max-width: 900px)') || !matches('(any-pointer: fine)'));
};
