import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { siteRoot } from '../../../../ui/layout/site-root.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { connectToClass, RefusedByServer } from '../../model/server-connection.ts';
import { classWords, peopleWords, type PeopleWords } from '../../words/index.ts';
import { DeleteButton } from '../board/settings/DeleteButton.tsx';
import { sendAllWork, signOutAndErase } from '../state/erase-work.ts';
import { backToJoining } from '../state/leave.ts';
import type { Membership } from '../state/membership.ts';

interface Props {
  readonly locale: Locale;
  readonly member: Membership & { readonly profile: string };
  /** The page must stop copying work meanwhile, or it would fetch it again. */
  readonly onBusy: (isBusy: boolean) => Promise<void>;
}

/** Offers a learner to take their work off this computer. */
export function EraseWork({ locale, member, onBusy }: Props): JSX.Element {
  const w = peopleWords[locale];
  const [state, setState] = useState<keyof PeopleWords['erasing']>();
  const erase = async (needsCopy: boolean): Promise<void> => {
    if (state === 'busy') return;
    setState('busy');
    await onBusy(true);
    try {
      const person = { profile: member.profile, name: member.name, member };
      if (!needsCopy || (await sendAllWork(connectToClass(siteRoot()).post, person))) {
        await signOutAndErase(person);
        return backToJoining(member.code);
      }
      setState('incomplete');
    } catch (error) {
      setState(error instanceof RefusedByServer ? 'refused' : 'lost');
    }
    await onBusy(false);
  };
  return (
    <>
      <DeleteButton w={classWords[locale]} label={w.erase} question={w.eraseSure} onConfirm={() => void erase(true)} />
      <p role="alert">{state && w.erasing[state]}</p>
      {state && state !== 'busy' && (
        <DeleteButton
          w={classWords[locale]}
          label={w.eraseAnyway}
          question={w.eraseAnywaySure}
          confirmLabel={w.eraseUnsent}
          onConfirm={() => void erase(false)}
        />
      )}
    </>
  );
}
