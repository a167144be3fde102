import { useCallback, useEffect, useState } from 'preact/hooks';

function inAddress(): number | undefined {
  const index = new URLSearchParams(location.search).get('watch') ?? '';
  return /^\d+$/.test(index) ? Number(index) : undefined;
}

/**
 * The index of the finding whose lab is open. It's in the address, as `?watch=2`, so that Back leads to the report, and Forward
 * and a reload lead to the lab.
 */
export function useWatched(): { index: number | undefined; open: (index: number) => void; close: () => void } {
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
