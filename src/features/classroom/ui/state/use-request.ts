import { useState } from 'preact/hooks';
import { lookUp, type Locale } from '../../../../ui/words/index.ts';
import type { TransferOptions } from '../../model/archive.ts';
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

interface RequestState {
  readonly isBusy: boolean;
  readonly problem: string;
  /** What the last request has done, in words. */
  readonly confirmation: string;
  /** The props for `Progress`, while work that reports its progress is under way. */
  readonly progress?: { readonly share: number | undefined; readonly onCancel: () => void };
}

type Work = (options: Required<TransferOptions>) => Promise<unknown>;

const idle: RequestState = { isBusy: false, problem: '', confirmation: '' };

/** Runs a form's requests one at a time, and remembers how the last one ended. */
export function useRequest(locale: Locale): RequestState & { run: (work: Work, confirmation?: string) => void } {
  const [state, setState] = useState(idle);
  const run = (work: Work, confirmation = ''): void => {
    if (state.isBusy) return;
    const controller = new AbortController();
    const { signal } = controller;
    // Canceled work cleans up unseen, and may end after the next has begun.
    const show = (next: Partial<RequestState>): void => {
      if (!signal.aborted) setState({ ...idle, ...next });
    };
    const onCancel = (): void => {
      show(idle);
      controller.abort();
    };
    // A bar that stands at zero would look stuck.
    const onProgress = (share: number): void =>
      show({ isBusy: true, progress: { share: share || undefined, onCancel } });
    show({ isBusy: true });
    work({ signal, onProgress }).then(
      () => show({ confirmation }),
      (error: unknown) => show({ problem: problemText(error, locale) }),
    );
  };
  return { ...state, run };
}
