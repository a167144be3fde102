import { useEffect, useState } from 'preact/hooks';
import type { ComponentType, JSX } from 'preact';
import * as css from './lazy.module.css';

/** Milliseconds before a part that could not be loaded is tried again: at first, and at most. */
const [firstPause, longestPause] = [2000, 30_000];

/** Requests a style sheet again, in its place among the others. Rejects if that fails too. */
function reloadStyles(link: HTMLLinkElement): Promise<unknown> {
  const next = link.cloneNode() as HTMLLinkElement;
  return new Promise((resolve, reject) => {
    next.onload = () => resolve(delete next.dataset['failed']);
    next.onerror = reject;
    link.replaceWith(next);
  });
}

/** Loads a part with its style sheets. Vite requests each of them only once, even if that request has failed. */
async function withStyles<Module>(load: () => Promise<Module>): Promise<Module> {
  const mark = ({ target }: Event): void => {
    if (target instanceof HTMLLinkElement) target.dataset['failed'] = '';
  };
  addEventListener('error', mark, true);
  try {
    const failed = [...document.querySelectorAll<HTMLLinkElement>('link[rel="stylesheet"][data-failed]')];
    if (failed.length > 0) await Promise.all(failed.map(reloadStyles));
    return await load();
  } finally {
    removeEventListener('error', mark, true);
  }
}

/**
 * A component whose code is loaded when it is first shown. If that fails, it says so, and tries again until it
 * succeeds: when the browser is back online, and from time to time, since browsers do not notice every outage.
 */
export function lazy<P extends { t: { loading: string; failed: string } }>(
  load: () => Promise<{ default: ComponentType<P> }>,
): (props: P) => JSX.Element {
  let loaded: ComponentType<P> | undefined;
  return function Lazy(props) {
    const [state, setState] = useState<'loading' | 'here' | 'failed'>(loaded ? 'here' : 'loading');
    useEffect(() => {
      if (state === 'here') return;
      let pause = firstPause;
      let timer: ReturnType<typeof setTimeout> | undefined;
      const done = new AbortController();
      const attempt = (): void => {
        withStyles(load).then(
          (module) => {
            loaded = module.default;
            setState('here');
            if (state === 'failed') dispatchEvent(new Event('swarmbox:part-loaded'));
          },
          () => {
            setState('failed');
            pause = Math.min(2 * pause, longestPause);
            if (state === 'failed') later();
          },
        );
      };
      const later = (): void => {
        clearTimeout(timer);
        if (!done.signal.aborted) timer = setTimeout(attempt, pause);
      };
      if (state === 'loading') attempt();
      else {
        later();
        addEventListener('online', attempt, { signal: done.signal });
      }
      return () => {
        done.abort();
        clearTimeout(timer);
      };
    }, [state]);
    if (loaded && state === 'here') {
      const Loaded = loaded;
      return <Loaded {...props} />;
    }
    return <p class={`${css.none} ${css.loadingPart}`}>{state === 'failed' ? props.t.failed : props.t.loading}</p>;
  };
}
