import type { JSX } from 'preact';
import { fill, type Locale } from '../words/index.ts';
import { commonWords } from '../words/sections.ts';
import { shownLine } from '../../lessons/model/actions.ts';
import { placeName } from '../../lessons/model/places.ts';
import { Icon } from '../controls/icons.tsx';
import { isLong, CommandWords } from '../controls/CommandWords.tsx';

/** A command with its buttons. `command-buttons.ts` handles their clicks, so it also works as static HTML. */
export function CommandBlock({ host, line, locale }: { host: string; line: string; locale: Locale }): JSX.Element {
  const t = commonWords[locale];
  const place = placeName(host)[locale];
  return (
    <div class={isLong(line) ? 'cmd long' : 'cmd'}>
      <div class="text-side">
        <span class="at">{place}</span>
        <pre>
          <code>
            <CommandWords line={shownLine(line)} />
          </code>
        </pre>
      </div>
      <div class="acts needs-js">
        <button type="button" data-run={line} data-host={host} title={fill(t.runOn, { host: place })}>
          <Icon name="prompt" size={14} />
          {t.run}
        </button>
        <button type="button" data-copy={line} aria-label={t.copy} title={t.copy}>
          <Icon name="copy" />
        </button>
      </div>
    </div>
  );
}
