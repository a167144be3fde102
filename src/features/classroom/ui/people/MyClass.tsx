import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { siteRoot } from '../../../../ui/layout/site-root.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import type { JoinAnswer } from '../../model/protocol.ts';
import { connectToClass } from '../../model/server-connection.ts';
import { classWords, peopleWords } from '../../words/index.ts';
import { checkMembership, type Absence } from '../state/join.ts';
import { backToJoining, personWith } from '../state/leave.ts';
import { storedMembership, updateMembership, type Membership } from '../state/membership.ts';
import { remember, signOut, switchTo, type Person } from '../state/people.ts';
import { WorkCopy } from '../state/work-copy.ts';
import { HomeworkList } from '../marks/Homework.tsx';
import { DeleteButton } from '../board/settings/DeleteButton.tsx';
import { TermText } from '../term/TermText.tsx';
import { EraseWork } from './EraseWork.tsx';
import { OwnComputer } from './OwnComputer.tsx';
import { OwnLink } from './OwnLink.tsx';
import { signOutWarning } from './sign-out-warning.ts';
import { WorkNotes } from './WorkNotes.tsx';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as css from './people.module.css';

interface Props {
  readonly locale: Locale;
  readonly member: Membership;
  readonly onContinue: () => void;
}

/** A member's home on the page for joining. Somebody who is new gets their link before anything else. */
export function MyClass({ locale, member, onContinue }: Props): JSX.Element {
  const [w, cw] = [peopleWords[locale], classWords[locale]];
  const [copy] = useState(() => new WorkCopy(member));
  const [answer, setAnswer] = useState<JoinAnswer | Absence>();
  const [{ isRemembered, isNew }, setSignIn] = useState(member);
  const [isErasing, setErasing] = useState(false);
  const [isUnstored, setUnstored] = useState(false);
  const change = (action: (person: Person) => boolean): boolean => {
    const person = personWith(member);
    const isDone = !person || action(person);
    setUnstored(!isDone);
    setSignIn(storedMembership() ?? member);
    return isDone;
  };
  const leave = (action: (person: Person) => boolean): void =>
    void copy.exchange().then(() => change(action) && backToJoining(member.code));
  const [who, status] = [copy.who.value, copy.status.value];
  const isUnsent = status === 'unsent';
  const joined = typeof answer === 'object' ? answer : undefined;
  const absence = typeof answer === 'string' ? answer : isUnsent && !joined?.hasEnded ? 'lost' : undefined;
  // A lesson that is opened before its lab has arrived would have to be loaded again.
  const isFetching = status === 'copying' && Boolean(member.profile);
  const isFinal = absence === 'deleted' || absence === 'replaced';
  useEffect(() => (isFinal || isErasing ? undefined : copy.start()), [copy, isFinal, isErasing]);
  useEffect(() => updateMembership(member, who), [member, who]);
  useEffect(() => {
    void checkMembership(connectToClass(siteRoot()).post, member).then((next) => {
      setAnswer(next);
      if (typeof next === 'object') copy.identify(next);
    });
  }, [copy, member, isUnsent]);
  const reasons = { deleted: cw.deleted, removed: cw.youWereRemoved, replaced: w.replaced, lost: cw.late };
  const state = (): string | undefined => {
    if (absence) return reasons[absence];
    if (joined?.hasEnded) return cw.ended;
    if (!member.profile) return w.notCopiedHere;
    return status === 'copying' || (status === 'copied' && copy.tooLarge.length === 0) ? w.work[status] : undefined;
  };
  const link = !isFinal && !(joined ?? member).isInLms && (
    <>
      <h3>{isNew ? w.saveLinkFirst : w.personalLink}</h3>
      <p>{w.keepLink}</p>
      <OwnLink w={w} member={{ ...member, isNew: isNew ?? false }} />
    </>
  );
  return (
    <section class={`${css.myClass} ${formsCss.fields}`} aria-labelledby="my-class">
      <h2 id="my-class">{w.myClass}</h2>
      <p>
        <b>{fill(cw.inClass, { code: member.code, name: who.name })}</b>
      </p>
      <div role="status">
        {(!isNew || absence) && <p class={absence && css.warn}>{state()}</p>}
        <WorkNotes {...{ w, copy }} />
        {isUnstored && <p class={css.warn}>{cw.noStorage}</p>}
      </div>
      {isNew && link}
      <OwnComputer {...{ w, isRemembered }} onChange={(isOwn) => change((person) => remember(person, isOwn))} />
      <div class={`row ${formsCss.wrapping}`}>
        <button type="button" class="btn primary" onClick={() => void copy.exchange([]).then(onContinue)}>
          {fill(cw.continueAs, { name: who.name })}
        </button>
        {isRemembered && (
          <button type="button" class="btn quiet" onClick={() => leave(() => switchTo(undefined))}>
            {cw.leave}
          </button>
        )}
        <DeleteButton
          w={cw}
          label={w.signOutLabel}
          question={signOutWarning(w, member, copy)}
          confirmLabel={w.signOutNow}
          onConfirm={() => leave(signOut)}
        />
      </div>
      {!isFinal && !isNew && absence !== 'removed' && !isFetching && (
        <HomeworkList locale={locale} token={member.token} />
      )}
      {!isNew && link}
      {joined && (
        <p class="mute">
          <TermText locale={locale} term={joined.term} hasEnded={joined.hasEnded} />
        </p>
      )}
      {!isFinal && !isNew && member.profile && (
        <EraseWork
          locale={locale}
          member={{ ...member, profile: member.profile }}
          onBusy={async (isBusy) => {
            setErasing(isBusy);
            await copy.exchange([]);
          }}
        />
      )}
    </section>
  );
}
