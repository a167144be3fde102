import { useId } from 'preact/hooks';
import type { JSX } from 'preact';
import type { PeopleWords } from '../../words/index.ts';
import { Asked } from '../learner/Asked.tsx';
import * as formsCss from '../../../../ui/controls/forms.module.css';

interface Props {
  readonly w: PeopleWords;
  /** Undefined for somebody who is remembered without having been asked. */
  readonly isRemembered: boolean | undefined;
  readonly onChange: (isRemembered: boolean) => void;
}

/** Asks a learner or a teacher whether the browser may remember them. */
export function OwnComputer({ w, isRemembered, onChange }: Props): JSX.Element {
  const help = useId();
  if (isRemembered === undefined)
    return (
      <Asked
        text={w.whoseComputer}
        choices={[
          [w.itIsMine, () => onChange(true)],
          [w.itIsShared, () => onChange(false)],
        ]}
      />
    );
  return (
    <div class={formsCss.field}>
      <label class={formsCss.tick}>
        <input
          type="checkbox"
          checked={isRemembered}
          aria-describedby={help}
          onChange={(event) => onChange(event.currentTarget.checked)}
        />
        {w.rememberMe}
      </label>
      <small id={help}>{isRemembered ? w.rememberMeOn : w.rememberMeOff}</small>
    </div>
  );
}
