import type { ComponentChild } from 'preact';
import type { Text } from '../../../i18n/text.ts';
import type { DocumentNode, Token } from '../../../lessons/model/document.ts';
import type { Lesson } from '../../../lessons/model/schema.ts';
import type { OutputPattern } from '../../../lessons/run/own-output.ts';
import type { ShownLine } from '../../../lessons/run/shown.ts';
import type { CardData } from '../../experiment/ExperimentCard.tsx';
import type { Locale } from '../../words/index.ts';

/** What a lesson's text refers to. Outputs are keyed by `STEP/NAME`. */
export interface References {
  readonly outputs: Readonly<Record<string, readonly ShownLine[]>>;
  /** How to recognize each output in a terminal. A draft has none, so that its author sees the samples. */
  readonly patterns?: Readonly<Record<string, OutputPattern>>;
  /** For the outputs that show a file. */
  readonly tokens?: Readonly<Record<string, Token[][] | undefined>>;
  /** The commands that are meant to fail, as `STEP/LINE`. */
  readonly failing?: readonly string[];
  /** By language of the interface, and then by ID. A draft has none. */
  readonly experiments?: Readonly<Partial<Record<Locale, Readonly<Record<string, CardData>>>>>;
  /** The glossary's definitions, by ID. */
  readonly terms: Readonly<Record<string, Text>>;
}

/** The parts of a text that follow its lab. On the site they are islands, so their props are plain data. */
export interface LiveProps {
  DrillBox: { locale: Locale; step: string; words: string[]; titles: Record<string, string> };
  FinishedFiles: { locale: Locale; folder: string };
  GoalBox: { locale: Locale; step: string; goal: string | undefined };
  OutputPointer: { step: string; pattern: OutputPattern };
  PredictBox: { locale: Locale; step: string; id: string; question: string; options: { id: string; text: string }[] };
  StartingFiles: { locale: Locale };
}

export type LivePart = { [Name in keyof LiveProps]: { name: Name; props: LiveProps[Name] } }[keyof LiveProps];

/** Where a text is drawn: on a lesson's page, in an embed, in a hint, or on a page without a lab. */
export interface TextScope {
  readonly locale: Locale;
  readonly lesson?: Lesson;
  readonly references?: References;
  /** Absent for the introduction and the recap. */
  readonly step?: string | undefined;
  /** Where commands run unless they name a host. */
  readonly host?: string;
  /** Whether commands leave out their host, because they all have the same one. */
  readonly isOnOneHost?: boolean;
  /** The address of the glossary, if terms link to it. */
  readonly glossary?: string;
  /** Returns a link's attributes, or undefined to leave only its text. */
  readonly link?: (href: string) => Readonly<Record<string, string>> | undefined;
  /** Draws a part that follows the lab. Without it, there is no lab and nothing that would need one. */
  readonly live?: (part: LivePart) => ComponentChild;
  /** Draws some nodes its own way, and returns undefined for the others. */
  readonly override?: (node: Exclude<DocumentNode, string>, scope: TextScope) => ComponentChild;
}
