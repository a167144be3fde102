import type { JSX } from 'preact';
import { fill } from '../../../../ui/words/index.ts';
import type { MarkWords } from '../../words/index.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';

/** The values of the two inputs. An empty date means no deadline. */
interface Due {
  readonly date: string;
  readonly time: string;
}

/** Asks for a due date, for a class or for one learner. */
export function DueFields({
  w,
  value,
  onChange,
}: {
  w: MarkWords;
  value: Due;
  onChange: (due: Due) => void;
}): JSX.Element {
  return (
    <>
      <div class={`row ${formsCss.wrapping}`}>
        <label>
          <span>{w.dueDate}</span>
          <input
            type="date"
            min="2000-01-01"
            max="2999-12-30"
            value={value.date}
            onInput={(event) => onChange({ ...value, date: event.currentTarget.value })}
          />
        </label>
        <label>
          <span>{w.dueTime}</span>
          <input
            type="time"
            value={value.time}
            onInput={(event) => onChange({ ...value, time: event.currentTarget.value })}
          />
        </label>
      </div>
      <small>{fill(w.dueHelp, { zone: Intl.DateTimeFormat().resolvedOptions().timeZone })}</small>
    </>
  );
}
