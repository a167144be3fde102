import { useEffect, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import { fillLine } from '../../../lessons/model/actions.ts';
import { hostAt } from '../../../lessons/model/places.ts';
import { commandsInStep } from '../../lesson/goal/unrun-command.ts';
import { reveal } from '../../lesson/steps/reading.ts';
import { blanksAround } from '../../lesson/text/fill-blanks.ts';
import type { Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import type { LabPage } from '../lab-page.ts';
import { nextSuggestion, spentSuggestions, type Suggestion } from './next-suggestion.ts';
import * as commandBlockCss from '../../lesson/text/command-block.module.css';
import * as css from './phone-terminal.module.css';

/**
 * On a phone, the commands that the step's text shows, above the input field; `command-buttons.ts` listens to their
 * buttons. One with blanks leads back to them, until it's revealed in the text. The row scrolls to the
 * command that comes next, and stays there if that fails by mistake. A command that has made its change is left out.
 */
export function Suggestions({ t }: { t: Messages }): JSX.Element | null {
  const page = useLab();
  const { lesson, layout, timeline, terminals } = page;
  const row = useRef<HTMLDivElement>(null);
  const isShown = lesson !== undefined && layout.phoneView.value !== 'text';
  const buttons = isShown ? commandButtonsOf(lesson.shownStep) : [];
  const shown = buttons.map((button) => suggestionOf(button, page));
  const entered = isShown ? commandsInStep(timeline.moments()) : [];
  const next = isShown ? nextSuggestion(shown, entered) : undefined;
  const spent = spentSuggestions(shown, lesson?.labStep === lesson?.shownStep ? entered : []);
  const offered = [...buttons.keys()].filter((i) => !spent.has(i));
  const position = next === undefined ? -1 : offered.findIndex((i) => i >= next);
  useEffect(() => {
    const [first, target] = [0, position].map((i) => row.current?.children[i]?.getBoundingClientRect().left);
    if (first !== undefined && target !== undefined) row.current!.scrollTo({ left: target - first });
  }, [next, position, lesson?.shownStep, layout.phoneView.value]);
  if (!isShown) return null;
  const join = buttons.some(({ dataset }) => dataset['host'] === terminals.active) ? undefined : printedJoin(page);
  // It takes the place of the others, which are all for other hosts.
  if (join)
    return (
      <div class={`${css.suggest} only-s`} role="group" aria-label={t.suggestions}>
        <button type="button" class="btn s" data-run={join} data-host={terminals.active}>
          <span>
            {join
              .replace(/(?<=SWMTKN-1-)\S+/, '…')
              .split(/(\s+)/)
              .map(unbroken)}
          </span>
        </button>
      </div>
    );
  return (
    <div class={`${css.suggest} only-s`} role="group" aria-label={t.suggestions} ref={row}>
      {offered.map((i) => {
        const button = buttons[i]!;
        const { run, host } = button.dataset;
        const blanks = button.matches(folded) && blanksAround(button);
        if (blanks)
          return (
            <button type="button" class="btn s" key={`${i} blanks`} onClick={() => goToBlanks(page, blanks)}>
              <span>
                <b>{`${blanks.ariaLabel}: `}</b>
                {blanks.dataset['label']!.split(/(\s+)/).map(unbroken)}
              </span>
            </button>
          );
        const block = button.closest(`.${commandBlockCss.cmd}:not(.${commandBlockCss.ofFile})`);
        const place = block?.querySelector(`.${commandBlockCss.at}`)?.textContent;
        const label = block?.querySelector('code')?.textContent ?? button.title;
        return (
          <button type="button" class="btn s" key={`${i} ${host} ${run}`} data-run={run} data-host={host}>
            <span>
              {place && <b>{`${place}# `}</b>}
              {label.split(/(\s+)/).map(unbroken)}
            </span>
          </button>
        );
      })}
    </div>
  );
}

function suggestionOf({ dataset }: HTMLElement, { lab }: LabPage): Suggestion {
  const { run = '', host = '', fails } = dataset;
  const view = lab.run?.view;
  return { line: view ? fillLine(run, view) : run, host: view && hostAt(host, view), fails: fails !== undefined };
}

/** For a host outside the swarm, the join command that was printed last. A finger can't copy it from the terminal. */
function printedJoin({ transcript, terminals, drawn }: LabPage): string | undefined {
  if (drawn.view?.hosts[terminals.active]?.swarm.state !== 'inactive' || !drawn.view.swarm) return undefined;
  const command = /docker swarm join --token SWMTKN-[\w-]+ [\d.:]+/;
  return transcript.commands.value.findLast(({ output }) => command.test(output))?.output.match(command)![0];
}

const folded = 'details:not([open]) *';

const commandButtonsOf = (step: string): HTMLElement[] =>
  [...document.querySelectorAll<HTMLElement>(`#${CSS.escape(step)} [data-run]`)].filter(
    (button) => !(blanksAround(button) ?? button).matches(folded),
  );

function goToBlanks({ layout }: LabPage, blanks: HTMLElement): void {
  layout.showView('text');
  requestAnimationFrame(() => reveal(blanks));
}

const unbroken = (text: string): JSX.Element | string => (text.trim() === '' ? ' ' : <span class="w">{text}</span>);
