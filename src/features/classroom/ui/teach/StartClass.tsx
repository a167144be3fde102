import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { Progress } from '../../../../ui/controls/Progress.tsx';
import { siteRoot } from '../../../../ui/layout/site-root.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { nextForLearners, type AgendaItem } from '../../../plans/model/agenda.ts';
import { actionsToReach } from '../../model/agenda-actions.ts';
import { importClass } from '../../model/archive.ts';
import type { ServerInfo } from '../../model/protocol.ts';
import { connectToClass } from '../../model/server-connection.ts';
import { longestTerm, usualEnd } from '../../model/term.ts';
import { classWords, termWords } from '../../words/index.ts';
import { teacherFragment } from '../state/board-address.ts';
import { keepClass, type Teacher } from '../state/own-classes.ts';
import { keepServerPassword, serverPassword } from '../state/server-password.ts';
import { useRequest } from '../state/use-request.ts';
import { dateValue, endOfMinute } from '../term/dates.ts';
import { LastDayField } from '../term/LastDayField.tsx';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as sharingCss from '../../../../ui/sharing/sharing.module.css';

interface Props {
  readonly locale: Locale;
  /** Undefined until the server has answered. */
  readonly server: ServerInfo | undefined;
  /** The plan, or else the folder of the first lesson. */
  readonly items: readonly AgendaItem[];
  readonly lesson: string;
}

/** Days without input after which a class without a last day ends. */
const idleChoices = [7, 3, 1];

function openBoard(teacher: Teacher): void {
  location.href = `../board/${keepClass(teacher, { isNew: true }) ? `#${teacher.code}` : teacherFragment(teacher)}`;
}

/** Creates a live class, or imports one. */
export function StartClass({ locale, server, items, lesson }: Props): JSX.Element {
  const w = termWords[locale];
  const { maxDays = longestTerm, needsPassword, now = Date.now() } = server ?? {};
  const [idleDays, setIdleDays] = useState('');
  const [typedDay, setTypedDay] = useState<string>();
  const [password, setPassword] = useState(serverPassword);
  const { isBusy, problem, progress, run } = useRequest(locale);
  useEffect(() => {
    const follow = (): void => setPassword((typed) => serverPassword() || typed);
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  const lastDay = typedDay ?? dateValue(usualEnd(maxDays, now));

  const start = async (): Promise<void> => {
    const { post } = connectToClass(siteRoot());
    const first = items.length > 0 ? nextForLearners(items)?.folder : lesson;
    const end = idleDays === '' ? { endsAt: endOfMinute(lastDay) } : { keepDays: Number(idleDays) };
    const teacher = await post<Teacher>('create', { ...end, ...(first && { lesson: first }), password });
    if (items.length > 0)
      for (const action of actionsToReach(items, 0)) await post('act', { ...teacher, deed: action });
    openBoard(teacher);
  };
  const importFrom = (field: HTMLInputElement): void => {
    const file = field.files?.[0];
    // The same file may be chosen again, as after a wrong password.
    field.value = '';
    if (!file) return;
    run((options) => importClass(connectToClass(siteRoot()).post, file, { ...options, password }).then(openBoard));
  };
  return (
    <form
      class={formsCss.fields}
      onSubmit={(event) => {
        event.preventDefault();
        if (server) run(start);
      }}
    >
      <label>
        <span>{w.runsUntil}</span>
        <select value={idleDays} onChange={(event) => setIdleDays(event.currentTarget.value)}>
          <option value="">{w.untilDate}</option>
          {idleChoices
            .filter((n) => n <= maxDays)
            .map((n) => (
              <option key={n} value={n}>
                {fill(w.untilIdle, { n })}
              </option>
            ))}
        </select>
      </label>
      {idleDays === '' && <LastDayField {...{ locale, now, maxDays }} value={lastDay} onInput={setTypedDay} />}
      {needsPassword && (
        <label>
          <span>{w.password}</span>
          <input
            type="password"
            required
            autocomplete="off"
            value={password}
            onInput={({ currentTarget: { value } }) => {
              setPassword(value);
              keepServerPassword(value);
            }}
          />
        </label>
      )}
      {problem && <p role="alert">{problem}</p>}
      <div class={`row ${formsCss.wrapping}`}>
        <button class="btn primary" aria-disabled={!server || isBusy}>
          {classWords[locale].startLive}
        </button>
        <label class={`btn ${sharingCss.file}`}>
          {w.import}
          <input type="file" class="vh" onChange={(event) => importFrom(event.currentTarget)} />
        </label>
      </div>
      {progress && <Progress locale={locale} label={w.import} {...progress} />}
    </form>
  );
}
