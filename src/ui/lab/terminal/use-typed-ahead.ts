import { useEffect, useState } from 'preact/hooks';
import { useLab } from '../context.tsx';
import { typedText } from './typed-text.ts';
import * as css from './terminal.module.css';

/** The text that waits for a host's shell. It ends with the syllable that an input method hasn't finished yet. */
export function useTypedAhead(host: string): string {
  const { terminals } = useLab();
  const [composed, setComposed] = useState('');
  useEffect(() => {
    const listening = new AbortController();
    const follow = ({ type, target, data }: CompositionEvent): void => {
      if (target instanceof Element && target.closest(`.${css.screen}`))
        setComposed(type === 'compositionend' ? '' : data);
    };
    for (const type of ['compositionupdate', 'compositionend'] as const)
      document.addEventListener(type, follow, { signal: listening.signal });
    return () => listening.abort();
  }, []);
  return typedText(terminals.queuedKeys(host)) + composed;
}
