import { useCallback, useEffect, useState } from 'preact/hooks';

/** The index of a finding, or the deployed stack. */
export type Watched = number | 'lab';

function inAddress(): Watched | undefined {
  const index = new URLSearchParams(location.search).get('watch') ?? '';
  if (index === 'lab') return index;
  return /^\d+$/.test(index) ? Number(index) : undefined;
}

/**
 * Whose lab is open. It's in the address, as `?watch=2` or `?watch=lab`, so that Back leads to the report, and Forward and a
 * reload lead to the lab.
 */
export function useWatched(): { index: Watched | undefined; open: (index: Watched) => void; close: () => void } {
  const [index, setIndex] = useState(inAddress);
  useEffect(() => {
    const follow = (): void => setIndex(inAddress());
    addEventListener('popstate', follow);
    return () => removeEventListener('popstate', follow);
  }, []);
  return {
    index,
    open: (next) => {
      history.pushState('from the report', '', `?watch=${next}`);
      setIndex(next);
    },
    close: useCallback(() => {
      if (history.state === 'from the report') return history.back();
      history.replaceState(null, '', location.pathname);
      setIndex(undefined);
    }, []),
  };
}
