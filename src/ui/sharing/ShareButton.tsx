import type { JSX } from 'preact';
import type { Messages } from '../words/index.ts';
import { Icon } from '../controls/icons.tsx';

export function ShareButton({ t, onClick }: { t: Messages; onClick: () => void }): JSX.Element {
  return (
    <button type="button" class="btn quiet" onClick={onClick}>
      <Icon name="link" />
      {t.shareLab}
    </button>
  );
}
