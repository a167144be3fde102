import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill } from '../../../../i18n/text.ts';
import { emulatorVersion, isOfOtherVersion } from '../../../../lab/script/header.ts';
import type { Messages } from '../../../words/index.ts';
import { Icon } from '../../../controls/icons.tsx';
import { useLab } from '../../context.tsx';
import * as css from './notice.module.css';

/** Says, below the terminal, that the lab has another engine or comes from another version of the emulator. The lab can be used as it is. */
export function VersionNotice({ t }: { t: Messages }): JSX.Element | null {
  const { lab } = useLab();
  const [isClosed, setClosed] = useState(false);
  const hasOtherEngine = lab.hasOtherEngine && !lab.isReadOnly;
  if (isClosed || !(lab.hasDiverged.value || hasOtherEngine)) return null;
  // Starting over helps only in the learner's own lab: a shared one would begin with the same old script.
  const isOwn = !lab.isReadOnly && !isOfOtherVersion(lab.header);
  const versions = isOfOtherVersion(lab.header) ? ` (${lab.header.emulator} → ${emulatorVersion})` : '';
  const sentences = [
    lab.hasDiverged.value && (isOwn ? t.savedByOtherVersion : t.diverged + versions),
    hasOtherEngine && fill(t.otherEngine, { engine: lab.header.topology.engine ?? 28 }),
  ];
  return (
    <div class={css.notice} role="status">
      <Icon name="bulb" />
      <p class="grow">{sentences.filter(Boolean).join(' ')}</p>
      {isOwn && (
        <button type="button" class="btn s" onClick={() => lab.restart()}>
          {t.restart}
        </button>
      )}
      <button type="button" class="btn s quiet" onClick={() => setClosed(true)}>
        {t.close}
      </button>
    </div>
  );
}
