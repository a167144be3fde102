import { useEffect, useMemo, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import { classWords, peopleWords, termWords } from '../../../words/index.ts';
import { OwnComputer } from '../../people/OwnComputer.tsx';
import { Polled } from '../../state/polled.ts';
import { useRequest } from '../../state/use-request.ts';
import { BoardLink } from './BoardLink.tsx';
import { DeleteButton } from './DeleteButton.tsx';
import type { TabProps } from '../tab-props.ts';
import * as formsCss from '../../../../../ui/controls/forms.module.css';
import * as marksCss from '../../marks/marks.module.css';

type Props = Pick<TabProps, 'locale' | 'board'>;

/** Runs a change to a link. Its outcome takes the focus, because the button that was pressed is gone by then. */
function useChange(
  locale: Props['locale'],
): [change: (work: () => Promise<unknown>, done: string) => void, JSX.Element] {
  const { problem, confirmation, run } = useRequest(locale);
  const status = useRef<HTMLParagraphElement>(null);
  const change = (work: () => Promise<unknown>, done: string): void =>
    run(async () => {
      await work();
      status.current?.focus();
    }, done);
  return [
    change,
    <p key="outcome" role="status" tabIndex={-1} ref={status} class={problem || confirmation ? marksCss.caution : 'vh'}>
      {problem || confirmation}
    </p>,
  ];
}

/** Copies or replaces the teacher's link. */
export function TeacherAccess({ locale, board }: Props): JSX.Element {
  const [w, cw] = [termWords[locale], classWords[locale]];
  const [change, outcome] = useChange(locale);
  const isRemembered = board.signIn.value?.isRemembered;
  return (
    <section class={formsCss.fields}>
      <h2>{w.teacherLink}</h2>
      <p>{w.teacherLinkHelp}</p>
      <div class={`row ${formsCss.wrapping}`} key={board.teacher.key}>
        <BoardLink w={cw} teacher={board.teacher} label={cw.copyTeacherLink} copied={cw.teacherLinkCopied} />
        <DeleteButton
          w={cw}
          label={w.replaceTeacherLink}
          question={w.replaceTeacherSure}
          confirmLabel={w.replaceNow}
          onConfirm={() => change(() => board.replaceKey(), w.teacherLinkReplaced)}
        />
      </div>
      {outcome}
      {isRemembered !== undefined && (
        <OwnComputer w={peopleWords[locale]} isRemembered={isRemembered} onChange={(isOwn) => board.remember(isOwn)} />
      )}
    </section>
  );
}

/** Creates, copies, replaces or withdraws the assistant's link. */
export function AssistantAccess({ locale, board }: Props): JSX.Element {
  const [w, cw] = [termWords[locale], classWords[locale]];
  const [change, outcome] = useChange(locale);
  // Another teacher's board may change the link.
  const link = useMemo(() => new Polled(() => board.request<{ key: string | null }>('assistant'), 5_000), [board]);
  useEffect(() => link.follow(), [link]);
  const key = link.answer?.key;
  const send = (route: string, done: string): void =>
    change(() => board.request(route).then(() => link.refresh()), done);
  return (
    <section class={formsCss.fields}>
      <h2>{w.assistantLink}</h2>
      <p>{w.assistantHelp}</p>
      {key === null && (
        <button type="button" class="btn" onClick={() => send('replace-assistant', w.assistantCreated)}>
          {w.createAssistantLink}
        </button>
      )}
      {key && (
        <div class={`row ${formsCss.wrapping}`} key={key}>
          <BoardLink
            w={cw}
            teacher={{ code: board.teacher.code, key }}
            label={w.copyAssistantLink}
            copied={w.assistantLinkCopied}
          />
          <DeleteButton
            w={cw}
            label={w.replaceAssistantLink}
            question={w.assistantSure}
            confirmLabel={w.replaceNow}
            onConfirm={() => send('replace-assistant', w.assistantReplaced)}
          />
          <DeleteButton
            w={cw}
            label={w.withdrawAssistantLink}
            question={w.assistantSure}
            confirmLabel={w.withdrawNow}
            onConfirm={() => send('withdraw-assistant', w.assistantWithdrawn)}
          />
        </div>
      )}
      {outcome}
    </section>
  );
}
