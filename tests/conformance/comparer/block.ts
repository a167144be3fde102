import type { Situation } from './scenario.ts';

/** Parts of an answer, each of some lines that stay together. Chance may change the order of the parts of a free block. */
export interface Block {
  free: boolean;
  parts: string[][];
}

/** One output of a command, ready to be compared. */
export interface Answer {
  /** In its order: only values that no two swarms share are masked. */
  lines: string[];
  /** The same without what chance decides. */
  blocks: Block[];
}

/** What is known of the step that gave an answer. */
export interface Context {
  command: string;
  /** The progress of the command ended at a chance moment: it failed or was interrupted. */
  interrupted: boolean;
  /** On a terminal standard output and error come together. */
  terminal: boolean;
  /** Masks the values in a text. `isId` says that the text is an ID in a column of its own. */
  mask: (text: string, isId?: boolean) => string;
  situation: Situation;
}

/** Removes the slots from the names of containers, because it is random which slots a node gets. */
export const withoutSlots = (line: string): string => line.replace(/\.\d+(?=\.<id>)/g, '.<slot>');

export const ordered = (lines: string[]): Block => ({ free: false, parts: [lines] });
export const free = (parts: string[][]): Block => ({ free: true, parts });
