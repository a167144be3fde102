import { isDialogDue } from '../../offline/reading-place.ts';
import type { LabPage } from '../lab-page.ts';
import { enterTerminal } from '../terminal/enter.ts';
import { isBusy } from '../terminal/notices/advice.ts';
import { isForwardKey, latinKey } from '../terminal/screen/terminal-keys.ts';
import * as dockCss from '../../lesson/goal/dock.module.css';
import * as machinesCss from '../map/machines.module.css';
import * as terminalCss from '../terminal/terminal.module.css';
import * as timeCss from '../time/time.module.css';
import * as css from '../work.module.css';

const places: Readonly<Record<string, readonly [view: 'text' | 'terminal' | 'map', selector: string]>> = {
  '1': ['text', '#text'],
  '2': ['terminal', `.${terminalCss.screen}:not([hidden])`],
  '3': ['map', '#map [data-target][tabindex="0"]'],
};

/** Where the focus is when people go on to type a command. On a button, its first space would press that again. */
const besideTerminal = `body, #text, :is(#text, .${dockCss.dock}, .${machinesCss.map}, .${timeCss.time}) *:not(dialog *, [popover] *)`;

/** Whether a key that is pressed with Ctrl is a C that has nothing to copy. */
const isInterrupt = (event: KeyboardEvent): boolean =>
  latinKey(event) === 'c' && !event.shiftKey && !event.altKey && !getSelection()?.toString();

function pressForward(event: KeyboardEvent): void {
  const buttons = [...document.querySelectorAll<HTMLElement>('[aria-keyshortcuts="Alt+Enter"]')];
  if (buttons.length === 0 || document.querySelector('dialog:modal')) return;
  event.preventDefault();
  if (!event.repeat) buttons.find((button) => button.checkVisibility())?.click();
}

/**
 * Listens to the keyboard shortcuts of a page with a lab. Alt with 1, 2 or 3 goes to the text, the terminal or the map,
 * Alt with an arrow key in the lab goes to another host, and `?` opens the list. A letter that is typed in the text or
 * the map goes to the terminal, and Ctrl+C stops its command.
 * Alt+Enter leaves a solved step. The others are off in fields and terminals, and while an input method is composing.
 */
export function startShortcuts(
  { lab, layout, terminals, commands }: LabPage,
  until: AddEventListenerOptions = {},
): void {
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.metaKey || event.isComposing || event.defaultPrevented) return;
    if (isForwardKey(event)) return pressForward(event);
    const from = event.target;
    if (
      from instanceof HTMLElement &&
      from.matches('input:not([type=radio]), textarea, select, [contenteditable=true], [role=textbox]')
    )
      return;
    if (event.ctrlKey) {
      const host = terminals.active;
      const isStoppable = lab.phase.is === 'live' && (isBusy(lab.run?.view, host) || commands.nextOn(host));
      if (isStoppable && isInterrupt(event)) terminals.type(host, '\x03');
      return;
    }
    if (event.key === '?') {
      event.preventDefault();
      layout.showShortcuts.value = true;
    }
    if (!event.altKey && /^\p{L}$/u.test(event.key) && from instanceof Element && from.matches(besideTerminal))
      return isDialogDue() ? undefined : enterTerminal();
    if (!event.altKey || event.shiftKey) return;
    const place = places[event.key];
    if (place) {
      event.preventDefault();
      layout.showView(place[0]);
      if (place[0] === 'map') layout.upperView.value = 'map';
      document.querySelector<HTMLElement>(place[1])?.focus();
      return;
    }
    const move = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (!move || !(from instanceof Element && from.closest(`.${css.lab}`))) return;
    event.preventDefault();
    const { hosts } = lab;
    const at = hosts.findIndex(({ name }) => name === terminals.active);
    terminals.show(hosts[(at + move + hosts.length) % hosts.length]!.name);
  };
  document.addEventListener('keydown', onKeyDown, until);
}
