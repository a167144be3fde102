import type { JSX } from 'preact';
import type { SharedLab } from '../../../sharing/index.ts';
import { moments } from '../../../client/moments.ts';
import { fill, type Locale } from '../../words/index.ts';
import { sharingWords } from '../../words/sections.ts';

/** What a link or file contains, before the visitor opens it. */
export function SharedLabBox(props: {
  locale: Locale;
  lab: SharedLab;
  heading: { current: HTMLHeadingElement | null };
  onOpen: () => void;
}): JSX.Element {
  const { locale, lab, heading, onOpen } = props;
  const { script, until, lesson } = lab;
  const w = sharingWords[locale];
  const done = moments(script.lines).filter(({ kind }) => kind !== 'step').length;
  const minutes = Math.max(1, Math.round((until - script.header.start) / 60_000_000));
  return (
    <section class="box">
      <header>
        <h2 ref={heading} tabIndex={-1}>
          {w.found}
        </h2>
      </header>
      <div class="in">
        <ul class="facts">
          <li>{fill(w.hosts, { n: script.header.topology.hosts.length })}</li>
          <li>{fill(w.inputs, { n: done })}</li>
          <li>{fill(w.minutes, { n: minutes })}</li>
        </ul>
        <p>{w.ask}</p>
        {lesson && (
          <p>
            {w.fromLesson} <a href={`../${lesson}/`}>{w.toLesson}</a>
          </p>
        )}
        <button type="button" class="btn primary" onClick={onOpen}>
          {w.open}
        </button>
      </div>
    </section>
  );
}
