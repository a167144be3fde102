import type { JSX } from 'preact';
import { shownLine } from '../../../lessons/model/actions.ts';
import type { SampleAppName } from '../model/sample-apps.ts';
import { suggestedCommands } from '../model/suggested-commands.ts';
import { playgroundWords } from '../words/index.ts';
import { useLab } from '../../../ui/lab/context.tsx';
import * as css from './workbench.module.css';

/** Commands to try, below the terminal. `command-buttons.ts` listens to their buttons. */
export function SuggestedCommands({ app }: { app: SampleAppName | undefined }): JSX.Element {
  const { drawn, terminals, locale } = useLab();
  const w = playgroundWords[locale];
  const commands = drawn.view ? suggestedCommands(drawn.view, app, terminals.active) : [];
  const usualHost = commands.at(-1)?.host;
  return (
    <div class={css.suggested} role="group" aria-label={w.suggestions}>
      <span class="faint hide-s">{w.try}</span>
      {commands.map(({ host, line }) => (
        <button type="button" class="btn s" key={`${host} ${line}`} data-run={line} data-host={host}>
          {host !== usualHost && <span class="faint">{host}:</span>} {shownLine(line)}
        </button>
      ))}
    </div>
  );
}
