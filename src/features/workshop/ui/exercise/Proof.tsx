import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Problem } from '../../../../lessons/formats/exercise/prove.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import type { WorkshopWords } from '../../words/index.ts';
import { placeInWords } from './places.ts';

/** Problems or warnings, each after its place. */
export function Problems({
  problems,
  locale,
  w,
}: {
  problems: readonly Problem[];
  locale: Locale;
  w: WorkshopWords;
}): JSX.Element {
  return (
    <ul>
      {problems.map(({ place, what }) => (
        <li key={place + what.en}>
          <b>{placeInWords(place, w)}</b>: {what[locale].replaceAll('`', '')}
        </li>
      ))}
    </ul>
  );
}

type State = 'none' | 'running' | 'failed' | readonly Problem[];

/** Runs the exercise and its solution in a worker, and tells in words what does not work. */
export function Proof(props: {
  source: string;
  sound: boolean;
  root: string;
  locale: Locale;
  w: WorkshopWords;
}): JSX.Element {
  const { source, sound, root, locale, w } = props;
  const [state, setState] = useState<State>('none');
  const worker = useRef<Worker>();
  const stop = (): void => worker.current?.terminate();
  // A result belongs to the exercise that was checked.
  useEffect(() => {
    setState('none');
    return stop;
  }, [source]);
  const start = (): void => {
    stop();
    setState('running');
    const started = new Worker(`${root}embed/v1/tools.js`, { name: 'prove' });
    worker.current = started;
    started.onmessage = ({ data }: MessageEvent<readonly Problem[]>) => {
      setState(data);
      started.terminate();
    };
    started.onerror = () => setState('failed');
    started.postMessage(source);
  };
  const isBusy = state === 'running';
  return (
    <>
      <button type="button" class="btn" aria-disabled={!sound || isBusy} onClick={() => sound && !isBusy && start()}>
        {w.proveIt}
      </button>
      <div role="status" class="proof">
        {isBusy && <p>{w.proving}</p>}
        {state === 'failed' && <p>{w.notProved}</p>}
        {typeof state === 'object' && state.length === 0 && <p class="good">{w.proved}</p>}
        {typeof state === 'object' && state.length > 0 && <Problems problems={state} locale={locale} w={w} />}
      </div>
    </>
  );
}
