import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { emulatorVersion, isOfOtherVersion } from '../../../../lab/script/header.ts';
import type { Messages } from '../../../words/index.ts';
import { Icon } from '../../../controls/icons.tsx';
import { useLab } from '../../context.tsx';

/** Says, below the terminal, that another version of the emulator saved the lab. The lab can be used as it is. */
export function VersionNotice({ t }: { t: Messages }): JSX.Element | null {
  const { lab } = useLab();
  const [isClosed, setClosed] = useState(false);
  if (isClosed || !lab.hasDiverged.value) return null;
  // Starting over helps only in the learner's own lab: a shared one would begin with the same old script.
  const isOwn = !lab.isReadOnly && !isOfOtherVersion(lab.header);
  const versions = isOfOtherVersion(lab.header) ? ` (${lab.header.emulator} → ${emulatorVersion})` : '';
  return (
    <div class="notice" role="status">
      <Icon name="bulb" />
      <p class="grow">{isOwn ? t.savedByOtherVersion : t.diverged + versions}</p>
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
