import { signal } from '@preact/signals';
import type { HostSpec } from '../../lab/index.ts';
import {
  attachOutput,
  branch,
  input,
  isFollowing,
  labNumber,
  lastPicture,
  scriptEnd,
  whenCreated,
  whenPrinted,
  whenReplayed,
  whenScripted,
} from './connection.ts';
import { labPage } from './page.ts';
import { isFirstStepShown } from './steps.ts';
import type { Screen } from './screen.ts';

/* The terminals of the page, one per host, opened on demand. */

/**
 * The columns of a `docker swarm join` line; `docker service ps` with an error has 133. A narrower terminal scrolls.
 */
export const minColumns = 135;
/** The size of a terminal that is opened before it has a screen. */
const usualSize = { cols: minColumns, rows: 24 };

interface Terminal {
  screen: Screen | undefined;
  /** The number of the lab in which the terminal is open. */
  lab: number | undefined;
  /**
   * Whether the shell has printed its prompt. Keys that are sent earlier would be echoed twice, by the terminal and by
   * the shell.
   */
  prompts: boolean;
}

/** The host whose terminal is shown; empty for the first host while the page is loading. */
export const activeHost = signal('');
/** The name of the host whose terminal is shown. */
export const shownHost = (hosts: readonly HostSpec[]): string => activeHost.value || (hosts[0]?.name ?? '');
/** Hosts whose terminal has been opened on this page. */
export const openedHosts = signal<readonly string[]>([]);

const terminals = new Map<string, Terminal>();
/** Keys from before the shell's prompt, by host. */
export const typedEarly = signal<ReadonlyMap<string, string>>(new Map());
const keepKeys = (host: string, keys: string): void =>
  void (typedEarly.value = new Map(typedEarly.value).set(host, keys));
/** Milliseconds after which a terminal takes keys without a prompt: a terminal that was already open prints none. */
const promptWait = 500;
/** While true, no terminal is opened: a step is being prepared. */
export const terminalsHeld = signal(false);
/** The number of the lab in which terminals may be opened. */
let readyLab: number | undefined;

const idOf = (host: string): string => `tab:${host}`;

/** The host of a terminal's ID. */
export const hostOf = (terminal: string): string => terminal.replace(/^tab:/, '');

const firstHost = (): string => labPage().header.topology.hosts[0]!.name;

/** Shows a host's terminal, and opens it where it is not open yet. */
export function showTerminal(host: string): void {
  activeHost.value = host;
  // The page contains the first host's terminal from the beginning.
  const opened = openedHosts.value.length > 0 ? openedHosts.value : [firstHost()];
  openedHosts.value = opened.includes(host) ? opened : [...opened, host];
}

/** Shows the first host's terminal, unless the learner chose another while the scripts were loading. */
export function showFirstTerminal(): void {
  showTerminal(activeHost.peek() || firstHost());
}

let isStaying = false;

/** Keeps the terminal that is shown in front during the next replay, whichever terminals that uses. */
export function stayOnTerminal(): void {
  isStaying = true;
}

/** Opens a host's terminal before it has a screen, so that the screen starts with the prompt. */
export function openAhead(host: string): void {
  const terminal: Terminal = terminals.get(host) ?? { screen: undefined, lab: undefined, prompts: false };
  terminals.set(host, terminal);
  connect(host, terminal);
}

/** Connects a screen on the page with a host's terminal. Returns a function that disconnects it. */
export function attachScreen(host: string, screen: Screen): () => void {
  const known = terminals.get(host);
  const terminal = known && !known.screen ? known : { screen, lab: undefined, prompts: false };
  terminal.screen = screen;
  terminals.set(host, terminal);
  const detach = attachOutput(idOf(host), (data) => screen.write(data));
  const { cols, rows } = screen.size();
  if (cols !== usualSize.cols || rows !== usualSize.rows) resize(host, cols, rows);
  connect(host, terminal);
  return () => {
    detach();
    terminals.delete(host);
  };
}

const isOpen = (terminal: Terminal | undefined): boolean => terminal?.lab === labNumber();

function connect(host: string, terminal: Terminal): void {
  if (readyLab !== labNumber() || terminalsHeld.value || isFollowing() || isOpen(terminal)) return;
  terminal.lab = readyLab;
  input({ type: 'terminal.open', terminal: idOf(host), host, ...(terminal.screen?.size() ?? usualSize) });
  terminal.prompts = false;
  const takeKeys = (): void => {
    clearTimeout(timer);
    if (!isOpen(terminal)) return;
    terminal.prompts = true;
    const typed = typedEarly.value.get(host);
    if (!typed) return;
    keepKeys(host, '');
    typeInto(host, typed);
  };
  const timer = setTimeout(takeKeys, promptWait);
  whenPrinted(idOf(host), takeKeys);
}

declare global {
  /** Shows keys after the prompt that the page has drawn, and keeps them for the shell: EarlyKeys.astro. */
  var typeAhead: (screen: HTMLElement, data: string) => void;
}

/** Sends keys to a host's terminal. */
export function typeInto(host: string, data: string): void {
  const ahead = document.querySelector(`.at-once [data-host="${host}"] > .ahead:not([hidden])`);
  if (ahead) return typeAhead(ahead.parentElement!, data);
  branch();
  const terminal = terminals.get(host);
  terminal?.screen?.follow();
  if (terminal?.prompts && isOpen(terminal)) input({ type: 'terminal.input', terminal: idOf(host), data });
  else keepKeys(host, (typedEarly.value.get(host) ?? '') + data);
}

export function resize(host: string, cols: number, rows: number): void {
  if (isOpen(terminals.get(host))) input({ type: 'terminal.resize', terminal: idOf(host), cols, rows });
}

/** Types a command into a host's terminal and presses Enter. */
export function runCommand(host: string, command: string): void {
  showTerminal(host);
  typeInto(host, `${command.trim().replaceAll(/\n/g, '\r')}\r`);
}

/** Keeps terminals from opening, or lets them open. */
export function holdTerminals(value: boolean): void {
  terminalsHeld.value = value;
  if (!value) connectAll();
}

function connectAll(): void {
  for (const [host, terminal] of terminals) connect(host, terminal);
}

/** Opens the terminals of a new lab, even before the lab has answered. */
export function openTerminals(): void {
  readyLab = labNumber();
  holdTerminals(false);
}

/** Gives the keyboard focus to the terminal that is shown. */
export function focusTerminal(): void {
  terminals.get(activeHost.value)?.screen?.focus();
}

export function screenOf(host: string): Screen | undefined {
  return terminals.get(host)?.screen;
}

if (!import.meta.env.SSR) {
  // If the lesson has to prepare the step, the learner's first command must wait for that, even if the lesson's script
  // loads late.
  terminalsHeld.value = labPage().prepares === true || !isFirstStepShown();
  whenCreated(() => {
    if (readyLab === labNumber()) return;
    readyLab = labNumber();
    // A lesson first prepares its step, then opens the terminals. So does a set-up.
    terminalsHeld.value = (labPage().lesson ?? labPage().setup) !== undefined;
    for (const [host, terminal] of terminals) {
      terminal.screen?.clear();
      connect(host, terminal);
    }
  });
  // A replayed script opens terminals by itself. The page shows the same ones, ending with the terminal that was typed
  // in last.
  whenScripted(({ input: line }) => {
    if (!isFollowing()) return;
    const shown = activeHost.value;
    if (line.type === 'terminal.open' && line.terminal === idOf(line.host)) showTerminal(line.host);
    if (line.type === 'terminal.input' && openedHosts.value.includes(hostOf(line.terminal)))
      activeHost.value = hostOf(line.terminal);
    if (isStaying) activeHost.value = shown;
  });
  lastPicture.subscribe((picture) => {
    if (!picture || isStaying) return;
    showTerminal(picture.host);
    stayOnTerminal();
  });
  scriptEnd.subscribe((end) => {
    if (end === undefined) connectAll();
  });
  whenReplayed(() => {
    isStaying = false;
    holdTerminals(false);
  });
}
