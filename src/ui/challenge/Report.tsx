import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { shownLine } from '../../lessons/model/actions.ts';
import { describeMapAction } from '../../lessons/model/map-actions.ts';
import type { Action } from '../../lessons/model/schema.ts';
import { inMinutes } from './challenge-result.ts';
import { island, LabContext } from '../lab/context.tsx';
import { challengeStep } from '../../lessons/model/challenge.ts';
import { challengeWords } from '../words/sections/challenge.ts';
import { fill, type Locale } from '../words/index.ts';
import { CommandWords } from '../controls/CommandWords.tsx';
import { Icon } from '../controls/icons.tsx';
import { richText } from '../controls/RichText.tsx';
import * as boxCss from '../controls/box.module.css';
import * as css from './challenge-text.module.css';

/** How a challenge was solved: the time, the commands, the cause, and the ways that lead to the same result. */
export function Report({ locale }: { locale: Locale }): JSX.Element | null {
  const { challenge, lesson } = useContext(LabContext) ?? {};
  if (!challenge || !lesson?.progress.isSolved(challengeStep)) return null;
  const { content: now, result } = challenge;
  const w = challengeWords[locale];
  const { took, commands = [] } = result.value ?? {};
  return (
    <section class={boxCss.box}>
      <header>
        <Icon name="check" />
        <span>{w.solved}</span>
        <span class="grow" />
        {took !== undefined && (
          <span class={`num ${boxCss.aside}`}>{fill(w.took, { time: inMinutes(took, w.minutes) })}</span>
        )}
      </header>
      <div class={`${boxCss.inside} ${css.report}`}>
        <h3>{w.cause}</h3>
        <p>{richText(now.why[locale])}</p>
        {result.value && (
          <details>
            <summary>{fill(w.commands, { n: commands.length })}</summary>
            {commands.length === 0 ? (
              <p>{w.noCommands}</p>
            ) : (
              <Lines lines={commands.map(({ host, command }) => `${host}$ ${command}`)} />
            )}
          </details>
        )}
        <h3>{w.ways}</h3>
        <ul>
          {now.ways.map((way) => (
            <li key={way.name.en}>
              <details>
                <summary>{way.name[locale]}</summary>
                <Lines lines={way.actions.map((action) => inWords(action, locale))} />
              </details>
            </li>
          ))}
        </ul>
      </div>
    </section>
  );
}

export default island(Report);

const Lines = ({ lines }: { lines: readonly string[] }): JSX.Element => (
  <pre>
    <CommandWords line={lines.join('\n')} />
  </pre>
);

/** A command with its host where that matters, or an instruction for the map. */
function inWords(action: Action, locale: Locale): string {
  if (typeof action === 'string') return shownLine(action);
  if ('line' in action) return `${action.host ?? ''}$ ${shownLine(action.line)}`;
  return describeMapAction(action)?.[locale] ?? '';
}
