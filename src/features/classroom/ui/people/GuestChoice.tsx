import { useId } from 'preact/hooks';
import type { JSX } from 'preact';
import type { PeopleWords } from '../../words/index.ts';

interface Props {
  readonly w: PeopleWords;
  readonly isGuest: boolean;
  readonly onChange: (isGuest: boolean) => void;
}

/** Lets a learner on a shared computer choose not to be remembered. */
export function GuestChoice({ w, isGuest, onChange }: Props): JSX.Element {
  const help = useId();
  return (
    <div class="field">
      <label class="tick">
        <input
          type="checkbox"
          checked={isGuest}
          aria-describedby={help}
          onChange={(event) => onChange(event.currentTarget.checked)}
        />
        {w.forgetMe}
      </label>
      <small id={help}>{isGuest ? w.forgetMeOn : w.forgetMeOff}</small>
    </div>
  );
}
