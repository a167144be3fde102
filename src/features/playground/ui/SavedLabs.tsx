import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { isByLearner } from '../../../client/script.ts';
import { problemOf } from '../../../client/storage/backend.ts';
import type { CourseLab } from '../../../lessons/model/course-lab.ts';
import type { NamedLab, NamedLabs } from '../model/named-labs.ts';
import { builtInStart, maxNameLength } from '../model/playground-address.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { playgroundWords } from '../words/index.ts';
import { useLab } from '../../../ui/lab/context.tsx';
import { addressOf } from './address.ts';
import { tellOtherTabs } from './follow-other-tabs.ts';
import { displayName } from './lab-title.ts';
import { isComposing } from '../../../ui/controls/composing.ts';
import * as formsCss from '../../../ui/controls/forms.module.css';
import * as css from './workbench.module.css';

interface Props {
  labs: NamedLabs;
  current: string | undefined;
  courseLab: CourseLab | undefined;
}

/** The labs that this browser has saved, to open, rename and delete. `current` is the name of the open one. */
export function SavedLabs({ labs, current, courseLab }: Props): JSX.Element | null {
  const { lab, announcer, locale } = useLab();
  const w = playgroundWords[locale];
  const [list, setList] = useState<readonly NamedLab[]>([]);
  const [editing, setEditing] = useState<{ name: string; action: 'rename' | 'delete' }>();
  const [error, setError] = useState('');
  const heading = useRef<HTMLHeadingElement>(null);
  const firstControl = useRef<HTMLElement | null>(null);
  const hasWork = lab.lines.some(isByLearner);
  const hostCount = lab.hosts.length;
  // A starting point joins the list with the first work in it. If storage is blocked, there's nothing to list.
  useEffect(() => {
    (hasWork ? lab.save() : Promise.resolve()).then(() => labs.list()).then(setList, () => undefined);
  }, [lab, labs, hasWork, hostCount, current]);
  useEffect(() => firstControl.current?.focus(), [editing]);
  if (list.length === 0) return null;

  /** @param work changes the stored lab, and returns the address that it has afterwards */
  const change = async (name: string, work: () => Promise<string>): Promise<void> => {
    try {
      if (name === current) {
        // A running lab would save itself under its old name again.
        lab.close();
        await lab.save();
        return location.replace(await work());
      }
      await work();
      setList(await labs.list());
    } catch (cause) {
      return setError(w.notChanged[problemOf(cause)]);
    }
    setError('');
    close();
  };
  const close = (): void => {
    setEditing(undefined);
    // The control that had the focus is about to disappear.
    heading.current?.focus();
  };
  const rename = (name: string, wanted: string): void => {
    if (wanted === '' || wanted === displayName(name, locale)) return close();
    void change(name, async () => {
      const renamed = await labs.rename(name, wanted, await labs.startOf(name, builtInStart(name, courseLab)));
      tellOtherTabs(name, renamed);
      announcer.say(fill(w.renamed, { name: renamed }));
      return addressOf(renamed);
    });
  };
  const remove = (name: string): void =>
    void change(name, async () => {
      await labs.delete(name);
      tellOtherTabs(name, undefined);
      return location.pathname;
    });
  const focusFirst = (element: HTMLElement | null): void => void (firstControl.current = element);

  const row = (saved: NamedLab): JSX.Element => {
    const { name } = saved;
    const shown = displayName(name, locale);
    if (editing?.name === name && editing.action === 'rename')
      return (
        <form
          class={`row ${formsCss.fields}`}
          onSubmit={(event) => {
            event.preventDefault();
            rename(name, (new FormData(event.currentTarget).get('name') as string).trim());
          }}
        >
          <input
            ref={focusFirst}
            name="name"
            class="grow"
            defaultValue={shown}
            maxLength={maxNameLength}
            aria-label={fill(w.newName, { name: shown })}
            onKeyDown={(event) => event.key === 'Escape' && !isComposing(event) && close()}
          />
          <button class="btn s">{w.rename}</button>
        </form>
      );
    if (editing?.name === name)
      return (
        <div class="row" role="group" aria-labelledby="confirm-delete">
          <span class="grow" id="confirm-delete">
            {fill(w.confirmDelete, { name: shown })}
          </span>
          <button type="button" class="btn s danger" onClick={() => remove(name)}>
            {w.delete}
          </button>
          <button type="button" class="btn s" ref={focusFirst} onClick={close}>
            {w.cancel}
          </button>
        </div>
      );
    return (
      <>
        <a
          class="grow"
          href={addressOf(name)}
          title={fill(w.open, { name: shown })}
          aria-current={name === current ? 'page' : undefined}
        >
          <b class="clip">{shown}</b>
          <small class="clip">{summaryOf(saved, locale)}</small>
        </a>
        {(['rename', 'delete'] as const).map((action) => (
          <button
            type="button"
            key={action}
            class="btn s quiet"
            aria-label={`${w[action]}: ${shown}`}
            onClick={() => setEditing({ name, action })}
          >
            {w[action]}
          </button>
        ))}
      </>
    );
  };
  return (
    <section>
      <h2 ref={heading} tabIndex={-1}>
        {w.savedLabs}
      </h2>
      <ul class={css.savedLabs}>
        {list.map((saved) => (
          <li key={saved.name}>{row(saved)}</li>
        ))}
      </ul>
      {error !== '' && (
        <p class={formsCss.mistake} role="alert">
          {error}
        </p>
      )}
      {error !== '' && lab.phase.is === 'closed' && (
        <button type="button" class="btn s" onClick={() => location.reload()}>
          {w.reopen}
        </button>
      )}
    </section>
  );
}

function summaryOf({ hostCount, saved }: NamedLab, locale: Locale): string {
  const hosts = fill(playgroundWords[locale].hosts, { n: hostCount });
  if (saved === undefined) return hosts;
  return `${hosts} · ${new Date(saved).toLocaleDateString(document.documentElement.lang, { month: 'short', day: 'numeric' })}`;
}
