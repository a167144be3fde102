import { useEffect, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import { OutputText } from './OutputText.tsx';
import * as css from './terminal.module.css';

/** The commands that ran in the terminals, and all output. Screen readers read out new ones, also while it is hidden. */
export function Transcript({ t }: { t: Messages }): JSX.Element {
  const { layout, transcript } = useLab();
  const shown = layout.showTranscript.value;
  // While it's hidden, it only serves to read out what is new.
  const entries = transcript.entries.filter(({ isReplayed }) => shown || !isReplayed);
  const continuesJobOutput = (i: number): boolean =>
    entries[i - 1]?.host === entries[i]!.host && entries[i - 1]!.command === undefined;
  const log = useRef<HTMLDivElement>(null);
  const latest = entries.at(-1)?.id;
  useEffect(() => {
    if (shown) log.current!.scrollTo({ top: log.current!.scrollHeight });
  }, [shown, latest]);
  return (
    <div
      // A new element, so that screen readers don't take the replayed commands for news.
      key={shown}
      ref={log}
      class={shown ? css.transcript : 'vh'}
      role="log"
      aria-label={t.transcript}
      // The element scrolls, so the keyboard must reach it.
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
      tabIndex={shown ? 0 : -1}
    >
      {shown && entries.length === 0 && <p class="faint">{t.transcriptEmpty}</p>}
      {entries.map((entry, i) => (
        <article key={entry.id} data-command={entry.id}>
          {entry.command === undefined ? (
            !continuesJobOutput(i) && <h3>{fill(t.jobOutput, { host: entry.host })}</h3>
          ) : (
            <h3>{`${entry.ranOn ?? entry.host} $ ${entry.command}`}</h3>
          )}
          {entry.output !== '' && <OutputText output={entry.output} />}
        </article>
      ))}
    </div>
  );
}
