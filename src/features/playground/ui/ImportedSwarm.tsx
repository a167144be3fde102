import type { JSX } from 'preact';
import type { Twin } from '../../../lab/index.ts';
import { differencesOf, servicesAsImported } from '../../../twin/index.ts';
import { fill, type Messages } from '../../../ui/words/index.ts';
import { playgroundWords } from '../words/index.ts';
import { useLab } from '../../../ui/lab/context.tsx';
import * as css from './workbench.module.css';

/** How closely the open lab matches the swarm that it was imported from. */
export default function ImportedSwarm({ twin }: { twin: Twin; t: Messages }): JSX.Element {
  const { drawn, locale } = useLab();
  const w = playgroundWords[locale];
  const comparison = drawn.view && servicesAsImported(twin, drawn.view);
  return (
    <div class={css.panelNote}>
      {comparison && comparison.total > 0 && (
        <p>
          <b>{fill(w.asInYours, { n: comparison.same, total: comparison.total })}</b>{' '}
          {comparison.differing.length > 0 && fill(w.differing, { names: comparison.differing.join(', ') })}
        </p>
      )}
      <details open>
        <summary>{w.differences}</summary>
        <ul class={css.bullets}>
          {differencesOf(twin).map((text) => (
            <li key={text.en}>{text[locale]}</li>
          ))}
        </ul>
      </details>
    </div>
  );
}
