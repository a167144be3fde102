import type { JSX } from 'preact';
import { fill } from '../../../../ui/words/index.ts';
import type { PeopleWords } from '../../words/index.ts';
import { storedMembership } from '../state/membership.ts';
import type { WorkCopy } from '../state/work-copy.ts';

/** Tells a learner about work that can't be stored, or that has arrived from another device. */
export function WorkNotes({ w, copy }: { w: PeopleWords; copy: WorkCopy }): JSX.Element {
  const names = [...new Set(copy.tooLarge.map((name) => name.replace(/^(lab |start |solved |swarmbox:[\w-]+:)/, '')))];
  return (
    <>
      {names.length > 0 && <p class="warn">{fill(w.tooLarge, { names: names.join(', ') })}</p>}
      {copy.isSolvedUnsent && <p class="warn">{storedMembership()?.isGuest ? w.guestUnsent : w.solvedUnsent}</p>}
      {copy.status.value === 'unstored' && <p class="warn">{w.unstored}</p>}
      {copy.isSetAside.value && (
        <div class="row note">
          <p class="grow">{w.setAside}</p>
          <button type="button" class="btn s" onClick={() => copy.openSetAside()}>
            {w.openSetAside}
          </button>
          <button type="button" class="btn s" onClick={() => (copy.isSetAside.value = false)}>
            {w.gotIt}
          </button>
        </div>
      )}
      {copy.isOutdated.value && (
        <div class="row note">
          <p class="grow">{w.outdated}</p>
          <button type="button" class="btn s" onClick={() => void copy.reopen()}>
            {w.loadNewer}
          </button>
        </div>
      )}
    </>
  );
}
