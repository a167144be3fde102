import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { RehearsalSession } from './state/session.ts';
import type { Opening } from './use-opening.ts';
import type { Watched } from './use-watched.ts';
import type { Locale } from '../../../ui/words/index.ts';
import type { RehearsalWords } from '../words/index.ts';

interface RehearsalContextValue {
  readonly session: RehearsalSession;
  readonly locale: Locale;
  readonly w: RehearsalWords;
  /** The titles of the lessons, by ID. */
  readonly titles: Readonly<Record<string, string>>;
  readonly watch: (what: Watched) => void;
  readonly opening: Opening;
}

export const RehearsalContext = createContext<RehearsalContextValue | undefined>(undefined);

export const useRehearsal = (): RehearsalContextValue => useContext(RehearsalContext)!;
