import { Fragment, type JSX } from 'preact';
import type { PathStep, Debrief } from '../../model/debrief/debrief.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { incidentDebriefWords } from '../../words/index.ts';
import { CommandWords } from '../../../../ui/controls/CommandWords.tsx';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { richText } from '../../../../ui/controls/RichText.tsx';
import * as badgeCss from '../../../../ui/controls/badge.module.css';
import * as boxCss from '../../../../ui/controls/box.module.css';
import * as css from './incident-review.module.css';

/** A command that is repeated on several hosts is listed once. */
function withHosts(commands: PathStep['commands']): { line: string; hosts: string[] }[] {
  const listed: { line: string; hosts: string[] }[] = [];
  for (const { host, line } of commands) {
    const last = listed.at(-1);
    if (last?.line === line) last.hosts.push(host);
    else listed.push({ line, hosts: [host] });
  }
  return listed;
}

/** For each fault, the fewest commands that find it and repair it. */
export function ShortestPath(props: {
  debrief: Debrief;
  locale: Locale;
  onWatch: (() => void) | undefined;
}): JSX.Element {
  const { debrief, locale, onWatch } = props;
  const w = incidentDebriefWords[locale];
  const { paths } = debrief;
  return (
    <section class={boxCss.box}>
      <header>
        <h2 class="grow">{w.path}</h2>
        <span class={boxCss.aside}>
          {fill(w.commands, { n: paths.flat().flatMap(({ commands }) => commands).length })}
        </span>
      </header>
      <div class={`${boxCss.inside} ${css.shortestPath}`}>
        {paths.map((steps, index) => (
          <Fragment key={index}>
            {paths.length > 1 && <h3>{fill(w.cause, { n: index + 1 })}</h3>}
            <ol>
              {steps.map(({ commands, purpose, wasMissed }, i) => (
                <li key={i}>
                  {withHosts(commands).map(({ line, hosts }, n) => (
                    <div class={css.command} key={n}>
                      <pre class={css.typed}>
                        <CommandWords line={line} />
                      </pre>
                      <span class={css.place}>{fill(w.onHost, { host: hosts.join(', ') })}</span>
                    </div>
                  ))}
                  {richText(purpose[locale])} {wasMissed && <span class={badgeCss.badge}>{w.missed}</span>}
                </li>
              ))}
            </ol>
          </Fragment>
        ))}
      </div>
      {onWatch && (
        <div class={css.acts}>
          <button type="button" class="btn s" onClick={onWatch}>
            <Icon name="play" size={14} />
            {w.watch}
          </button>
        </div>
      )}
    </section>
  );
}
