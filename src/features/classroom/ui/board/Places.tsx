import type { ComponentChildren, JSX } from 'preact';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { agendaWords } from '../../../plans/words/index.ts';
import * as projectorCss from '../../../plans/ui/slides/projector.module.css';

/** In a larger class, people share a hexagon. */
const maxHexagons = 30;

interface Props {
  readonly locale: Locale;
  readonly lines: readonly { sign: ComponentChildren; title: string; count: number }[];
  readonly children?: ComponentChildren;
}

/** The projector's card that shows how many learners are where. */
export function Places({ locale, lines, children }: Props): JSX.Element {
  const w = agendaWords[locale];
  const people = Math.max(1, Math.ceil(lines.reduce((sum, { count }) => sum + count, 0) / maxHexagons));
  const longest = Math.max(1, ...lines.map(({ count }) => Math.ceil(count / people)));
  return (
    <section class={projectorCss.card}>
      <h2>
        {w.where} <span>{fill(w.hexagon, { n: people })}</span>
      </h2>
      <ol class={projectorCss.places} style={{ '--longest': longest }}>
        {lines.map(({ sign, title, count }, i) => (
          <li key={i}>
            <span class={`${projectorCss.sign} num`}>{sign}</span>
            <span class={projectorCss.name}>{title}</span>
            <b class="num">{count}</b>
            <span class={projectorCss.hexagons} aria-hidden="true">
              {Array.from({ length: Math.ceil(count / people) }, (_, n) => (
                <i key={n} />
              ))}
            </span>
          </li>
        ))}
      </ol>
      {children}
    </section>
  );
}
