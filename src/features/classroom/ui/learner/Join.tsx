import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { codeFrom } from '../../model/class-code.ts';
import { JoinForm } from '../state/join-form.ts';
import { membership } from '../state/membership.ts';
import { migrateGuest, pagePerson, people, profileOwners, type Person } from '../state/people.ts';
import { classVisit } from '../state/sign-in.ts';
import { hasUnsentWork, sendOthersWork, unsentProfiles } from '../state/unsent-work.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { commonWords } from '../../../../ui/words/sections/common.ts';
import { classWords, ltiWords, peopleWords } from '../../words/index.ts';
import { inBrowser } from '../../../../ui/controls/in-browser.tsx';
import { MyClass } from '../people/MyClass.tsx';
import * as css from '../class.module.css';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as peopleCss from '../people/people.module.css';

/** Joins a class with a code or a personal link. For a member, it's also their home. */
function Join({ locale }: { locale: Locale }): JSX.Element {
  const [w, pw] = [classWords[locale], peopleWords[locale]];
  const [form] = useState(() => new JoinForm(locale));
  const [member] = useState(membership);
  const [unsent, setUnsent] = useState(unsentProfiles);
  useEffect(() => form.follow(), [form]);
  useEffect(() => sendOthersWork(() => setUnsent(unsentProfiles)), []);
  const [code, isBusy, linked] = [form.code.value, form.isBusy.value, form.linked.value];
  // Somebody who follows a link to another class, or a link that doesn't work, isn't looking for this home.
  const isHome = member !== undefined && (linked === undefined || codeFrom(linked) === member.code);
  const known = people();
  const board = classVisit()?.boards?.[0];
  const current = member && known.find((person) => person.member?.token === member.token);
  // A visitor who is still signed in is offered only their home.
  const listed = known.filter(
    (person) => person.member && person.member.isRemembered !== false && (!isHome || person !== current),
  );
  const hasLeftWork = profileOwners().some(
    ({ profile }) => hasUnsentWork(profile) && !known.some((each) => each.profile === profile),
  );
  const inClass = listed.filter((person) => person.member?.code === codeFrom(code));
  const others = listed.filter((person) => !inClass.includes(person));
  const item = (person: Person): JSX.Element => (
    <li key={`${person.profile} ${person.member?.id}`} class={`row ${formsCss.wrapping}`}>
      <button type="button" class="btn" aria-disabled={isBusy} onClick={() => void form.continueAs(person)}>
        {fill(w.continueAs, { name: person.name })}
      </button>
      {others.includes(person) && <small class="mono">{person.member?.code}</small>}
      {unsent.includes(person.profile) && inClass.includes(person) && (
        <p class={peopleCss.warn}>{fill(pw.leftUnsent, { name: person.name })}</p>
      )}
    </li>
  );
  const isFolded = isHome && current !== undefined;
  const problem = (
    <p role="alert" class={peopleCss.warn}>
      {form.problem.value}
    </p>
  );
  const fields = (
    <form
      class={formsCss.fields}
      onSubmit={(event) => {
        event.preventDefault();
        void form.submit();
      }}
    >
      <label>
        <span>{w.code}</span>
        <input
          class="mono"
          required
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
          aria-describedby="code-help"
          value={code}
          onInput={(event) => form.type('code', event.currentTarget.value)}
        />
        <small id="code-help">
          {w.codeHelp}
          <br />
          {pw.orLink}
        </small>
      </label>
      <label>
        <span>{w.name}</span>
        <input
          maxLength={60}
          autocomplete="off"
          aria-describedby="name-help"
          value={form.name.value}
          onInput={(event) => form.type('name', event.currentTarget.value)}
        />
        <small id="name-help">{w.nameHelp}</small>
      </label>
      {!isFolded && problem}
      <div class={`row ${formsCss.wrapping}`}>
        <button class="btn primary" aria-disabled={isBusy}>
          {w.join}
        </button>
        {form.isNameTaken.value && (
          <button
            type="button"
            class="btn"
            aria-disabled={isBusy}
            onClick={() => void form.submit({ isNamesake: true })}
          >
            {pw.namesake}
          </button>
        )}
      </div>
      <p>{w.freshStart}</p>
    </form>
  );
  if (form.isLaunching.value) return <p role="status">{ltiWords[locale].opening}</p>;
  return (
    <div class={`${peopleCss.joinPage} ${formsCss.fields}`}>
      {isHome && current && (
        <>
          <MyClass {...{ locale, member }} onContinue={() => void form.continueAs(pagePerson() ?? current)} />
          <h2>{pw.someoneElse}</h2>
        </>
      )}
      {board && <p class={peopleCss.warn}>{fill(pw.signsTeacherOut, { code: board.code })}</p>}
      {hasLeftWork && <p class={peopleCss.warn}>{pw.someoneLeftUnsent}</p>}
      {inClass.length > 0 && (
        <div class={css.people}>
          <p>{w.joinedBefore}</p>
          <ul>{inClass.map(item)}</ul>
        </div>
      )}
      {isFolded ? (
        <details class={peopleCss.joinAgain}>
          <summary>{pw.enterCode}</summary>
          {fields}
        </details>
      ) : (
        fields
      )}
      {isFolded && problem}
      <h2>{pw.storedTitle}</h2>
      {Object.values(pw.stored).map((text) => (
        <p key={text}>{text}</p>
      ))}
      {others.length > 0 && (
        <details class={css.people} open={code === ''}>
          <summary>{w.otherClasses}</summary>
          <ul>{others.map(item)}</ul>
        </details>
      )}
    </div>
  );
}

function JoinPage({ locale }: { locale: Locale }): JSX.Element {
  const [isWaiting] = useState(migrateGuest);
  useEffect(() => void (isWaiting && location.reload()), [isWaiting]);
  return isWaiting ? <p role="status">{commonWords[locale].loading}</p> : <Join locale={locale} />;
}

export default inBrowser(JoinPage);
