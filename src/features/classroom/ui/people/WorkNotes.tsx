import type { JSX } from 'preact';
import { fill } from '../../../../ui/words/index.ts';
import type { PeopleWords } from '../../words/index.ts';
import { Asked } from '../learner/Asked.tsx';
import { storedMembership } from '../state/membership.ts';
import type { WorkCopy } from '../state/work-copy.ts';
import * as css from '../class.module.css';
import * as peopleCss from './people.module.css';

/** Tells a learner about work that can't be stored, or that has arrived from another device. */
export function WorkNotes({ w, copy }: { w: PeopleWords; copy: WorkCopy }): JSX.Element {
  const names = [...new Set(copy.tooLarge.map((name) => name.replace(/^(lab |start |solved |swarmbox:[\w-]+:)/, '')))];
  return (
    <>
      {names.length > 0 && (
        <p class={`${css.warn} ${peopleCss.warn}`}>{fill(w.tooLarge, { names: names.join(', ') })}</p>
      )}
      {copy.isSolvedUnsent && (
        <p class={`${css.warn} ${peopleCss.warn}`}>
          {storedMembership()?.isRemembered === false ? w.visitorUnsent : w.solvedUnsent}
        </p>
      )}
      {copy.status.value === 'unstored' && <p class={`${css.warn} ${peopleCss.warn}`}>{w.unstored}</p>}
      {copy.setAside && (
        <Asked
          text={w.setAside}
          choices={[
            [w.openSetAside, () => copy.openSetAside()],
            [w.gotIt, () => copy.dismissSetAside()],
          ]}
        />
      )}
      {copy.isOutdated.value && <Asked text={w.outdated} choices={[[w.loadNewer, () => void copy.reopen()]]} />}
    </>
  );
}
