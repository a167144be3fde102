import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { reachedHost } from '../reached-host.ts';
import type { View } from '../../../../lab/index.ts';
import { terminalOf } from '../../../../lab/script/tabs.ts';
import { shownLine } from '../../../../lessons/model/actions.ts';
import { useLab } from '../../context.tsx';
import { fill, type Messages } from '../../../words/index.ts';
import { Icon, type IconName } from '../../../controls/icons.tsx';
import { typeOn } from '../enter.ts';
import { richText } from '../../../controls/RichText.tsx';
import { noticeWords } from '../../../words/sections/notice.ts';
import * as css from './notice.module.css';

interface Reason {
  icon: IconName;
  text: string;
  detail?: string;
  action: string;
  act: () => void;
}

/** Explains, below a terminal that does not answer, why, and how to get an answer. */
export function Unanswered({ host, t }: { host: string; t: Messages }): JSX.Element | null {
  const { lab, drawn, faults, commands, terminals, announcer, locale } = useLab();
  const w = noticeWords[locale];
  const { run, phase } = lab;
  const stopped = lab.isStopped && phase.is === 'live';
  const [typed, setTyped] = useState(false);
  // Listens at once: on a slow device, all keys of a command can arrive before the next frame.
  useLayoutEffect(() => {
    setTyped(false);
    return stopped ? run?.on('line', ({ input }) => input.type === 'terminal.input' && setTyped(true)) : undefined;
  }, [stopped, run]);
  const off = drawn.view && hostThatIsOff(drawn.view, host);
  const [next, ...later] = commands.waitingOn(host);
  const isBusy = commands.nextOn(host) !== undefined;
  // A terminal that is still opening isn't in use.
  const isOpening = next?.isDraft && run?.scrollbackOf(terminalOf(host)).length === 0;
  const queued: Reason | undefined =
    !next || isOpening
      ? undefined
      : {
          icon: 'terminal',
          text: next.isDraft ? w.draftWaits : isBusy ? t.terminalBusy : w.needsSwarm,
          detail: [next, ...later].map(({ line }) => shownLine(line).split('\n')[0]).join('; '),
          action: next.isDraft ? w.dropDraft : t.dropWaiting,
          act: () => commands.cancel(host),
        };
  const reason: Reason | undefined =
    off !== undefined
      ? {
          icon: 'power',
          text: fill(t.hostOff, { host: off }),
          action: t.switchOn,
          act: () => faults.setPower(off, true),
        }
      : stopped && (typed || queued) && lab.time.isPaused
        ? { icon: 'pause', text: t.timeStopped, action: t.resume, act: () => lab.time.setPaused(false) }
        : queued;
  const text = reason?.text;
  useEffect(() => {
    if (text !== undefined) announcer.say(text.replaceAll('`', ''));
  }, [text, announcer]);
  if (!reason) return null;
  return (
    <div class={`${css.notice} ${css.wraps}`}>
      <Icon name={reason.icon} />
      <p class="grow">
        {richText(reason.text)}
        {reason.detail && <span class={`${css.queued} mono clip`}>{reason.detail}</span>}
      </p>
      <span class="row">
        {reason === queued && isBusy && button(w.interrupt, () => terminals.type(host, '\x03'))}
        {button(reason.action, reason.act)}
      </span>
    </div>
  );
}

function button(label: string, act: () => void): JSX.Element {
  const press = (): void => {
    act();
    typeOn();
  };
  // If a phone's field lost the focus, the keyboard would close, and the button would move away from the tap.
  return (
    <button type="button" class="btn s" onMouseDown={(event) => event.preventDefault()} onClick={press}>
      {label}
    </button>
  );
}

/** The host that a host's terminal is connected to, if that host has no power. */
function hostThatIsOff(view: View, host: string): string | undefined {
  const reached = [host, reachedHost(view, host)];
  return reached.find((each) => view.hosts[each]?.powered === false);
}
