import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { longestPaste } from '../../../../client/terminals.ts';
import type { LabPage } from '../../lab-page.ts';
import { reloadIfReachable } from '../../../offline/reload.ts';
import { chooseLabsToDelete } from '../../../storage/choose-labs-to-delete.tsx';
import { fill, type Messages } from '../../../words/index.ts';
import { useLab } from '../../context.tsx';
import { momentInWords, undo } from '../../time/moment-words.ts';
import { enterTerminal } from '../enter.ts';
import * as css from './notice.module.css';

interface Trouble {
  readonly text: string;
  readonly action: string;
  readonly act: () => void;
  /** Whether a command may be the reason, so that undoing it is offered. */
  readonly offersUndo?: boolean;
  /** Whether the action already closes the message. */
  readonly closesItself?: boolean;
}

/** Reports, below the terminal, what keeps the lab from running or from being saved, one problem at a time, each with a way out. */
export function Troubles({ t }: { t: Messages }): JSX.Element | null {
  const page = useLab();
  const [closed, setClosed] = useState<string>();
  const trouble = troubleWithRunning(page, t) ?? troubleWithPaste(page, t) ?? troubleWithSaving(page, t);
  // A problem that was solved is reported again when it returns.
  if (!trouble && closed !== undefined) setClosed(undefined);
  if (page.lab.download.value === 'slow')
    return (
      <div class={css.notice} role="status">
        {t.downloadSlow}
      </div>
    );
  if (!trouble || trouble.text === closed) return null;
  const last = trouble.offersUndo && page.capabilities.canUndo ? page.timeline.culprit() : undefined;
  const undoLabel = last && fill(t.backBefore, { what: momentInWords(page, last) });
  return (
    <div class={`${css.notice} ${css.wraps} ${css.trouble}`} role="alert">
      <p class="grow">{trouble.text}</p>
      {undoLabel && (
        <button type="button" class="btn s clip" title={undoLabel} onClick={() => undo(page, last)}>
          <span class="clip">{undoLabel}</span>
        </button>
      )}
      <button type="button" class="btn s" onClick={trouble.act}>
        {trouble.action}
      </button>
      {!trouble.closesItself && (
        <button type="button" class="btn s quiet" onClick={() => setClosed(trouble.text)}>
          {t.close}
        </button>
      )}
    </div>
  );
}

function troubleWithRunning({ lab, isPartMissing }: LabPage, t: Messages): Trouble | undefined {
  const { phase, watchdog } = lab;
  const reload = { action: t.retry, act: () => void reloadIfReachable() };
  const restart = { action: t.restart, act: () => lab.restart(), offersUndo: true };
  if (phase.is === 'failed') {
    const { failure } = phase;
    if (failure.kind === 'not-loaded') return { text: t.emulatorMissing, ...reload };
    if (failure.kind === 'page-died')
      return {
        text: t.pageDied,
        action: t.retry,
        act: () => lab.replaceEmulator(),
        offersUndo: true,
        closesItself: true,
      };
    return { text: failure.kind === 'crash' ? fill(t.stopped, failure) : t.endlessSetup, ...restart };
  }
  if (lab.download.value === 'failing')
    return { text: t.downloadFailing, ...reload, action: t.reloadPage, offersUndo: true };
  if (isPartMissing.value) return { text: t.partMissing, ...reload };
  if (watchdog.isStuck.value) return { text: t.stuck, ...restart };
  if (!watchdog.isSilent.value) return undefined;
  const wait = (): void => {
    watchdog.keepWaiting();
    enterTerminal();
  };
  return { text: t.silent, action: t.wait, act: wait, offersUndo: true, closesItself: true };
}

function troubleWithPaste({ terminals, locale }: LabPage, t: Messages): Trouble | undefined {
  if (!terminals.isPasteRefused.value) return undefined;
  const close = (): void => {
    terminals.isPasteRefused.value = false;
    enterTerminal();
  };
  const text = fill(t.pasteTooLong, { n: longestPaste.toLocaleString(locale) });
  return { text, action: t.close, act: close, closesItself: true };
}

function troubleWithSaving(page: LabPage, t: Messages): Trouble | undefined {
  const { lab, lesson } = page;
  const { autosave } = lab;
  const retry = { action: t.retry, act: () => void lab.save() };
  if (autosave.isTooLarge.value) return { text: t.pastLimits, action: t.restart, act: () => lab.restart() };
  if (autosave.problem.value === 'full')
    return { text: t.storageFull, action: t.makeRoom, act: () => chooseLabsToDelete(page) };
  // If the browser cannot save progress either, the lesson says so below its text.
  if (autosave.problem.value && !lesson?.progress.store.problem.value) return { text: t.progressLost, ...retry };
  if (!autosave.isOpenElsewhere.value || autosave.isSuperseded.value) return undefined;
  const takeOver = (): void => {
    autosave.takeOver();
    lesson?.progress.recordPlace(lesson.shownStep);
  };
  return { text: t.openElsewhere, action: t.continueHere, act: takeOver };
}
