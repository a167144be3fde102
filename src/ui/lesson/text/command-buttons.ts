import { fillLine } from '../../../lessons/model/actions.ts';
import { hostAt } from '../../../lessons/model/places.ts';
import { onOneLine } from '../../../shell/command-kind.ts';
import type { LabPage } from '../../lab/lab-page.ts';
import { copyText } from '../../controls/clipboard.ts';
import { insteadOfLocalhost } from '../../lab/browser/localhost.ts';
import { shownFrame } from '../../lab/terminal/enter.ts';
import { enteredInStep } from '../goal/unrun-command.ts';
import { blanksAround, pointOutWrongChoice, readBlanks } from './fill-blanks.ts';
import * as css from './command-block.module.css';

/**
 * A second tap within this many milliseconds is part of a double tap, and ignored. A double click may take longer, where
 * the system is set so.
 */
const [doubleTap, doubleClick] = [500, 2000];
const atOnce = '[data-copy],[data-edit]';

/**
 * Listens to all Run, power, Copy and Edit buttons of the page. A script of the document (EarlyClicks.astro) marks a
 * tapped button as busy. Run and power take effect as soon as the lab is ready, the others at once. Run stays busy
 * while its command waits for the terminal.
 */
export function startCommandButtons(page: LabPage, until: AddEventListenerOptions): void {
  const { lab, editor, announcer } = page;
  const lastRun = new WeakMap<HTMLElement, number>();
  const queued = new WeakSet<HTMLElement>();
  // A command may name a token or a node, which only a lab that is ready can fill in.
  const runWaiting = (): void => {
    if (!lab.isReady) return;
    for (const button of document.querySelectorAll<HTMLElement>(
      ':is([data-run],[data-finish],[data-power])[aria-busy]',
    )) {
      if (queued.has(button)) continue;
      queued.add(button);
      lastRun.set(button, performance.now());
      carryOut(page, button, () => {
        queued.delete(button);
        button.removeAttribute('aria-busy');
      });
    }
  };
  lab.eachRun((run) => run.on('ready', () => queueMicrotask(runWaiting)));
  const onClick = (event: MouseEvent): void => {
    const at = event.target instanceof Element ? event.target : undefined;
    const address = at?.closest<HTMLElement>('[data-visit]')?.dataset['visit'];
    if (address !== undefined) return visit(page, address);
    const button = at?.closest<HTMLElement>('[data-run],[data-finish],[data-power],[data-copy],[data-edit]');
    if (!button) return;
    const [blanks, say] = [blanksAround(button), (text: string) => announcer.say(text)];
    if (blanks && button.dataset['edit'] !== undefined) pointOutWrongChoice(blanks, say);
    if (button.dataset['finish']) {
      const filled = readBlanks(blanks!, say);
      if (!filled) return;
      if (button.dataset['finish'] === 'copy') return void copy(page, button, `${filled.text}\n`);
      Object.assign(button.dataset, { filled: filled.text }, filled.host && { host: filled.host });
      button.setAttribute('aria-busy', 'true');
    }
    const { edit, proposed, host = '' } = button.dataset;
    if (button.matches(atOnce)) button.removeAttribute('aria-busy');
    if (edit !== undefined) return editor.open(host, edit, proposed);
    if (button.dataset['copy'] !== undefined) void copy(page, button, button.dataset['copy']);
    else if (event.timeStamp - (lastRun.get(button) ?? -Infinity) < (event.detail > 1 ? doubleClick : doubleTap)) {
      if (!queued.has(button)) button.removeAttribute('aria-busy');
    } else if (lab.isReady) runWaiting();
    else announcer.say(page.t.runWaits);
  };
  document.addEventListener('click', onClick, until);
  for (const button of document.querySelectorAll<HTMLElement>(`:is(${atOnce})[aria-busy]`)) button.click();
}

function carryOut(
  { lab, hosts, faults, commands, layout, terminals, timeline }: LabPage,
  { dataset }: HTMLElement,
  onLeave: () => void,
): void {
  const view = lab.run!.view!;
  const { filled = '', run = filled, host = '', power } = dataset;
  if (power !== undefined) {
    onLeave();
    return faults.setPower(power, !view.hosts[power]?.powered);
  }
  const target = hostAt(host, view) ?? hosts[0]!.name;
  const last = enteredInStep(timeline.moments()).at(-1) ?? '';
  // A learner who can't see the terminal doesn't know that the command is still running.
  const isRunning = commands.ignoresInput(target) && onOneLine(last) === onOneLine(run);
  if (isRunning && !shownFrame()?.checkVisibility({ visibilityProperty: true })) {
    onLeave();
    terminals.show(target);
  } else commands.add({ host: target, line: run, onLeave });
  layout.revealTerminal();
}

/** Opens a link of the text in the browser pane. Its author's `localhost` is one of the nodes. */
function visit({ lab, browser, layout }: LabPage, address: string): void {
  const view = lab.run?.view;
  layout.showPane('browser');
  browser.visit((view && insteadOfLocalhost(address, view)?.url) ?? address);
}

/** Copies a command; if the browser does not allow it, selects the command instead. */
async function copy({ lab, announcer, t }: LabPage, button: HTMLElement, line: string): Promise<void> {
  const view = lab.run?.view;
  if (await copyText(view ? fillLine(line, view) : line)) return announcer.say(t.copied);
  const code = (button.closest(`.${css.cmd}`) ?? blanksAround(button))?.querySelector('code');
  if (code) getSelection()?.selectAllChildren(code);
  announcer.say(t.selected);
}
