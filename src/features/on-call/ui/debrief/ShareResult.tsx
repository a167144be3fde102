import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Locale } from '../../../../ui/words/index.ts';
import { incidentDebriefWords } from '../../words/index.ts';
import { copyText } from '../../../../ui/controls/clipboard.ts';
import { Icon } from '../../../../ui/controls/icons.tsx';
import * as boxCss from '../../../../ui/controls/box.module.css';
import * as css from './incident-review.module.css';

export function ShareResult({ locale, text }: { locale: Locale; text: string }): JSX.Element {
  const w = incidentDebriefWords[locale].share;
  const [isCopied, setCopied] = useState<boolean>();
  return (
    <section class={boxCss.box}>
      <header>
        <h2 class="grow">{w.title}</h2>
        <span class={boxCss.aside}>{w.noSpoilers}</span>
      </header>
      <div class={`${boxCss.inside} ${css.shareResult}`}>
        <pre>{text}</pre>
        <button type="button" class="btn s" onClick={() => void copyText(text).then(setCopied)}>
          <Icon name={isCopied ? 'check' : 'copy'} size={14} />
          {w.copy}
        </button>
        <p role="status" class={isCopied === false ? undefined : 'vh'}>
          {isCopied === undefined ? '' : isCopied ? w.copied : w.notCopied}
        </p>
      </div>
    </section>
  );
}
