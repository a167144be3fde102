import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { RehearsalSession } from './state/session.ts';
import type { Locale } from '../../../ui/words/index.ts';
import type { RehearsalWords } from '../words/index.ts';

interface RehearsalContextValue {
  readonly session: RehearsalSession;
  readonly locale: Locale;
  readonly w: RehearsalWords;
  /** The titles of the lessons, by ID. */
  readonly titles: Readonly<Record<string, string>>;
  /** Opens the lab of the finding with this index. */
  readonly watch: (index: number) => void;
}

export const RehearsalContext = createContext<RehearsalContextValue | undefined>(undefined);

export const useRehearsal = (): RehearsalContextValue => useContext(RehearsalContext)!;
