import type { JSX } from 'preact';
import { fill, type Locale } from '../../words/index.ts';
import { commonWords } from '../../words/sections/common.ts';
import { shownLine } from '../../../lessons/model/actions.ts';
import { fileSavedBy } from '../../../shell/file-command.ts';
import { placeName } from '../../../lessons/model/places.ts';
import { Icon } from '../../controls/icons.tsx';
import { CommandWords } from '../../controls/CommandWords.tsx';
import { FileBlock } from './FileBlock.tsx';
import * as css from './command-block.module.css';

interface Props {
  host: string;
  line: string;
  locale: Locale;
  /** Whether the host stands above the command. */
  namesHost?: boolean;
  /** Whether the lesson means it to fail. */
  fails?: boolean;
  /** False where there is no lab that it's meant for. */
  hasButtons?: boolean;
}

/** A command with its buttons. `command-buttons.ts` handles their clicks, so it also works as static HTML. */
export function CommandBlock({ host, line, locale, namesHost = true, fails, hasButtons = true }: Props): JSX.Element {
  const t = commonWords[locale];
  const place = placeName(host)[locale];
  const file = fileSavedBy(line);
  if (file) return <FileBlock {...file} host={host} savedBy={line} t={t} />;
  return (
    <div class={css.cmd} data-terminal-theme="command">
      <div class={css.textSide}>
        {namesHost && <span class={css.at}>{place}</span>}
        <pre class={line.includes('\n') ? undefined : css.oneLine}>
          <code>
            <CommandWords line={shownLine(line)} splitsValues />
          </code>
        </pre>
      </div>
      {hasButtons && (
        <div class={`${css.acts} needs-js`}>
          <button
            type="button"
            data-run={line}
            data-host={host}
            data-fails={fails ? '' : undefined}
            title={fill(t.runOn, { host: place })}
          >
            {t.run}
          </button>
          <button type="button" data-copy={line} aria-label={t.copy} title={t.copy}>
            <Icon name="copy" size={14} />
          </button>
        </div>
      )}
    </div>
  );
}
