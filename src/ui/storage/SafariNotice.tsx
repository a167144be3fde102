import { useLayoutEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { noteTold } from './safari-storage.ts';
import type { Locale, Messages } from '../words/index.ts';
import { savedWorkWords } from '../words/sections/saved-work.ts';
import { Icon } from '../controls/icons.tsx';
import { saveWork } from './save.ts';
import { useLab } from '../lab/context.tsx';
import * as noticeCss from '../lab/terminal/notices/notice.module.css';

/** Below the terminal, once: that this browser deletes the learner's work, with the button to save it. */
export default function SafariNotice({ locale, t }: { locale: Locale; t: Messages }): JSX.Element | null {
  const w = savedWorkWords[locale];
  const { lab, store } = useLab();
  const [failed, setFailed] = useState(false);
  const [closed, setClosed] = useState(false);
  useLayoutEffect(noteTold, []);
  if (closed) return null;
  return (
    <div class={noticeCss.notice}>
      <Icon name="bulb" />
      <p class="grow">{failed ? w.notWritten : w.safari}</p>
      <button
        type="button"
        class="btn s"
        onClick={() =>
          void lab
            .save()
            .then(() => saveWork(store))
            .then(
              () => setClosed(true),
              () => setFailed(true),
            )
        }
      >
        {w.save}
      </button>
      <button type="button" class="btn s quiet" onClick={() => setClosed(true)}>
        {t.close}
      </button>
    </div>
  );
}
