import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { siteRoot } from '../../../../ui/layout/site-root.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { connectToClass } from '../../model/server-connection.ts';
import { classWords, peopleWords } from '../../words/index.ts';
import { asGuest, checkMembership, type Absence } from '../state/join.ts';
import { storedMembership, updateMembership, type Membership } from '../state/membership.ts';
import { pagePerson, switchTo } from '../state/people.ts';
import { WorkCopy } from '../state/work-copy.ts';
import { HomeworkList } from '../marks/Homework.tsx';
import { DeleteButton } from '../board/settings/DeleteButton.tsx';
import { guestWarning } from './guest-warning.ts';
import { GuestChoice } from './GuestChoice.tsx';
import { OwnLink } from './OwnLink.tsx';
import { WorkNotes } from './WorkNotes.tsx';

interface Props {
  readonly locale: Locale;
  readonly member: Membership;
  readonly onContinue: () => void;
  readonly onLeave: () => void;
}

/** A member's home on the page for joining. */
export function MyClass({ locale, member, onContinue, onLeave }: Props): JSX.Element {
  const [w, cw] = [peopleWords[locale], classWords[locale]];
  const [copy] = useState(() => new WorkCopy(member));
  const [absence, setAbsence] = useState<Absence>();
  const [isGuest, setGuest] = useState(member.isGuest ?? false);
  const chooseGuest = (isChosen: boolean): void => {
    const person = pagePerson();
    if (person && switchTo(asGuest(person, isChosen))) setGuest(isChosen);
  };
  const [who, status] = [copy.who.value, copy.status.value];
  const isUnsent = status === 'unsent';
  // A lesson that is opened before its lab has arrived would have to be loaded again.
  const isFetching = status === 'copying' && Boolean(member.profile);
  const isFinal = absence === 'deleted' || absence === 'replaced';
  useEffect(() => (isFinal ? undefined : copy.start()), [copy, isFinal]);
  useEffect(() => updateMembership(member, { ...member, ...storedMembership(), ...who }), [member, who]);
  useEffect(() => {
    void checkMembership(connectToClass(siteRoot()).post, member).then((answer) => {
      setAbsence(typeof answer === 'string' ? answer : isUnsent ? 'lost' : undefined);
      if (typeof answer === 'object') copy.identify(answer);
    });
  }, [copy, member, isUnsent]);
  const reasons = { deleted: cw.deleted, removed: cw.youWereRemoved, replaced: w.replaced, lost: cw.late };
  const state = (): string | undefined => {
    if (absence) return reasons[absence];
    if (!member.profile) return w.notCopiedHere;
    return status === 'copying' || (status === 'copied' && copy.tooLarge.length === 0) ? w.work[status] : undefined;
  };
  return (
    <section class="my-class fields" aria-labelledby="my-class">
      <h2 id="my-class">{w.myClass}</h2>
      <p>
        <b>{fill(cw.inClass, { code: member.code, name: who.name })}</b>
      </p>
      <div role="status">
        <p class={absence && 'warn'}>{state()}</p>
        <WorkNotes {...{ w, copy }} />
      </div>
      <div class="row wrapping">
        <button type="button" class="btn primary" onClick={() => void copy.exchange([]).then(onContinue)}>
          {fill(cw.continueAs, { name: who.name })}
        </button>
        {isGuest && !isFinal ? (
          <DeleteButton
            w={cw}
            label={cw.leave}
            question={guestWarning(w, copy)}
            confirmLabel={w.leaveNow}
            onConfirm={() => void copy.exchange().then(onLeave)}
          />
        ) : (
          <button type="button" class="btn quiet" onClick={onLeave}>
            {cw.leave}
          </button>
        )}
      </div>
      {member.profile && <GuestChoice {...{ w, isGuest }} onChange={chooseGuest} />}
      {!isFinal && (
        <>
          {absence !== 'removed' && !isFetching && <HomeworkList locale={locale} token={member.token} />}
          <h3>{w.personalLink}</h3>
          <p>{w.keepLink}</p>
          <OwnLink {...{ w, member }} />
        </>
      )}
    </section>
  );
}
