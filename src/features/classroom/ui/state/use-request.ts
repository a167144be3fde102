import { useState } from 'preact/hooks';
import { lookUp, type Locale } from '../../../../ui/words/index.ts';
import { classWords, termWords } from '../../words/index.ts';

/**
 * Why a teacher's request failed, in words.
 * @param specific texts for the reasons that mean something more precise in one form
 */
export function problemText(error: unknown, locale: Locale, specific: Readonly<Record<string, string>> = {}): string {
  const { reason = 'other' } = error as { reason?: string };
  return (
    lookUp({ ...classWords[locale].refused, ...termWords[locale].refused, ...specific }, reason) ??
    classWords[locale].refused.other
  );
}

/** Runs a form's requests one at a time, and remembers why the last one failed. */
export function useRequest(locale: Locale): {
  isBusy: boolean;
  problem: string;
  run: (work: () => Promise<unknown>) => void;
} {
  const [state, setState] = useState({ isBusy: false, problem: '' });
  const run = (work: () => Promise<unknown>): void => {
    if (state.isBusy) return;
    setState({ isBusy: true, problem: '' });
    work().then(
      () => setState({ isBusy: false, problem: '' }),
      (error: unknown) => setState({ isBusy: false, problem: problemText(error, locale) }),
    );
  };
  return { ...state, run };
}
