import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { codeFrom } from '../../model/class-code.ts';
import { attendToGuests, lacksGuestToken, takeSignOutNotice } from '../state/guests.ts';
import { JoinForm } from '../state/join-form.ts';
import { membership } from '../state/membership.ts';
import { guestProfiles, pagePerson, people, type Person } from '../state/people.ts';
import { hasUnsentWork, sendOthersWork, unsentProfiles } from '../state/unsent-work.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { commonWords } from '../../../../ui/words/sections.ts';
import { classWords, peopleWords } from '../../words/index.ts';
import { inBrowser } from '../../../../ui/controls/in-browser.tsx';
import { GuestChoice } from '../people/GuestChoice.tsx';
import { MyClass } from '../people/MyClass.tsx';
import { SignOut } from '../people/SignOut.tsx';

/** Joins a class with a code or a personal link. For a member, it's also their home. */
function Join({ locale }: { locale: Locale }): JSX.Element {
  const [w, pw] = [classWords[locale], peopleWords[locale]];
  const [form] = useState(() => new JoinForm(locale));
  const [member] = useState(membership);
  const [signedOut, setSignedOut] = useState(() => (takeSignOutNotice() ? pw.guestSignedOut : ''));
  const status = useRef<HTMLParagraphElement>(null);
  const [unsent, setUnsent] = useState(unsentProfiles);
  useEffect(() => form.follow(), [form]);
  useEffect(() => sendOthersWork(() => setUnsent(unsentProfiles)), []);
  const [code, isBusy, linked] = [form.code.value, form.isBusy.value, form.linked.value];
  // Somebody who follows a link to another class, or a link that doesn't work, isn't looking for this home.
  const isHome = member !== undefined && (linked === undefined || codeFrom(linked) === member.code);
  const known = people();
  const current = member && known.find((person) => person.member?.token === member.token);
  const listed = known.filter((person) => !isHome || person !== current);
  const inClass = listed.filter((person) => person.member?.code === codeFrom(code));
  const others = listed.filter((person) => !inClass.includes(person));
  const item = (person: Person): JSX.Element => (
    <li key={`${person.profile} ${person.member?.id}`} class="row wrapping">
      <button type="button" class="btn" aria-disabled={isBusy} onClick={() => void form.continueAs(person)}>
        {fill(w.continueAs, { name: person.name })}
      </button>
      {others.includes(person) && <small class="mono">{person.member?.code}</small>}
      {person.member && person.profile !== '' && person !== current && (
        <SignOut
          w={pw}
          member={person.member}
          onDone={() => {
            setSignedOut(fill(pw.signedOut, { name: person.name }));
            status.current?.focus();
          }}
        />
      )}
      {unsent.includes(person.profile) && inClass.includes(person) && (
        <p class="warn">{fill(pw.leftUnsent, { name: person.name })}</p>
      )}
    </li>
  );
  // A member would mistake the form's "Don't remember me" for their own.
  const isFolded = isHome && current !== undefined;
  const problem = (
    <p role="alert" class="warn">
      {form.problem.value}
    </p>
  );
  const fields = (
    <form
      class="fields"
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
      <GuestChoice w={pw} isGuest={form.isGuest.value} onChange={(isGuest) => (form.isGuest.value = isGuest)} />
      {!isFolded && problem}
      <div class="row wrapping">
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
  return (
    <div class="join-page fields">
      {isHome && current && (
        <>
          <MyClass
            {...{ locale, member }}
            onContinue={() => void form.continueAs(pagePerson() ?? current)}
            onLeave={() => form.leave(member.code)}
          />
          <h2>{pw.someoneElse}</h2>
        </>
      )}
      <p role="status" tabIndex={-1} ref={status}>
        {signedOut}
      </p>
      {guestProfiles().some(({ profile }) => profile !== member?.profile && hasUnsentWork(profile)) && (
        <p class="warn">{pw.guestLeftUnsent}</p>
      )}
      {inClass.length > 0 && (
        <div class="people">
          <p>{w.joinedBefore}</p>
          <ul>{inClass.map(item)}</ul>
        </div>
      )}
      {isFolded ? (
        <details class="join-again">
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
        <details class="people" open={code === ''}>
          <summary>{w.otherClasses}</summary>
          <ul>{others.map(item)}</ul>
        </details>
      )}
    </div>
  );
}

/** Nobody can join until it's clear whether the last guest is still here. */
function JoinPage({ locale }: { locale: Locale }): JSX.Element {
  const [isWaiting] = useState(lacksGuestToken);
  useEffect(attendToGuests, []);
  return isWaiting ? <p role="status">{commonWords[locale].loading}</p> : <Join locale={locale} />;
}

export default inBrowser(JoinPage);
