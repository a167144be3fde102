import { isOnDark } from '../../../../ui/embedded/colours.ts';
import { panelWords } from '../../words/index.ts';
import type { PageBlocks } from '../buttons/page-blocks.ts';
import type { RunBar } from '../buttons/run-bar.ts';
import { storageKey, type FromDock, type ToDock } from '../messages.ts';
import { BlockControls } from './block-controls.ts';
import { DockFrame } from './dock-frame.ts';
import { Sheet } from './sheet.ts';
import { readStored, store } from './tab-storage.ts';

const base = new URL('.', (document.currentScript as HTMLScriptElement).src);

const linesWithAddresses = (): string =>
  document.body.innerText
    .split('\n')
    .filter((line) => /\d(?:\.\d+){3}/.test(line))
    .join('\n');

/** The page's side of the dock. It outlives client-side navigation, and serves the blocks of whichever page is shown. */
export class DockPanel extends HTMLElement {
  readonly #sheet = new Sheet(this.attachShadow({ mode: 'open' }));
  readonly #controls = new WeakMap<RunBar, BlockControls>();
  #page: PageBlocks | undefined;
  #frame: DockFrame | undefined;
  /** The storage key of the frame's lab, and its latest text, in case the browser doesn't store it. */
  #lab: { readonly key: string; text: string | undefined } | undefined;
  /** What the frame was last told. */
  #sent: { sources?: PageBlocks['sources']; look?: string } = {};
  /** The block that was pressed last. It gets the focus back from the dock. */
  #pressed: RunBar | undefined;
  /** A press that the frame hasn't answered yet. It's repeated if the frame has to be loaded again. */
  #unanswered: ToDock | undefined;

  constructor() {
    super();
    const { showButton, hideButton, retryButton } = this.#sheet;
    showButton.onclick = () => {
      this.#show();
      this.#enter();
    };
    hideButton.onclick = () => this.#receive({ type: 'hide' });
    retryButton.onclick = () => {
      this.#close();
      this.#show();
      if (this.#unanswered) this.#frame!.send(this.#unanswered);
    };
  }

  /** Continues with a new page, as the reader left the dock on the last one. */
  resume(page: PageBlocks): void {
    if (page.signal.aborted) return;
    this.#attach(page);
    const key = storageKey(page.attributes);
    if (this.#lab?.key !== key && readStored(key) === undefined) this.#sheet.setState('absent');
    else if (this.#sheet.wasHidden) this.#sheet.setState('hidden');
    else this.#show();
  }

  press(page: PageBlocks, block: number): void {
    const bar = (this.#pressed = page.bars[block]);
    if (!bar || page.signal.aborted) return;
    this.#attach(page);
    this.#show();
    this.#sheet.reveal(bar.pre);
    const above = page.bars.flatMap((each, i) => (i < block && each?.pre.checkVisibility() ? i : []));
    this.#frame!.send((this.#unanswered = { type: 'press', block, above }));
  }

  #attach(page: PageBlocks): void {
    if (page !== this.#page) {
      this.#page = page;
      page.onRefresh = () => this.#page === page && this.#follow();
      // The next page's element may come a moment later, and the dock shouldn't flicker.
      const leave = (): unknown => this.#page === page && this.#sheet.setState('absent');
      page.signal.addEventListener('abort', () => setTimeout(leave, 300));
    }
    this.#follow();
  }

  /** Tells the frame what has changed on the page. */
  #follow(): void {
    const { sources, path, locale, element, attributes } = this.#page!;
    const given = element.getAttribute('theme');
    const theme = given === 'light' || given === 'dark' ? given : isOnDark(element) ? 'dark' : 'light';
    this.setAttribute('theme', theme);
    this.lang = locale;
    this.#sheet.translate(locale);
    this.#sheet.fit();
    if (this.#frame && this.#lab?.key !== storageKey(attributes)) {
      this.#close();
      this.#sheet.setState('absent');
    }
    if (!this.#frame) return;
    this.#frame.element.title = panelWords[locale].title;
    if (this.#sent.sources !== sources) this.#frame.send({ type: 'page', path, sources, text: linesWithAddresses() });
    if (this.#sent.look !== theme + locale) this.#frame.send({ type: 'look', theme, locale });
    this.#sent = { sources, look: theme + locale };
  }

  #show(): void {
    this.#sheet.setState('shown');
    if (this.#frame) return;
    const { attributes, path, sources, locale } = this.#page!;
    const key = storageKey(attributes);
    if (this.#lab?.key !== key) this.#lab = { key, text: readStored(key) };
    this.#frame = new DockFrame(new URL(`${locale}/`, base), (message) => this.#receive(message));
    this.#frame.send({ type: 'open', attributes, saved: this.#lab.text, path, sources, text: linesWithAddresses() });
    this.#sent = { sources };
    this.#sheet.cover(panelWords[locale].starting);
    this.#sheet.section.append(this.#frame.element);
    this.#follow();
  }

  #close(): void {
    this.#frame?.close();
    this.#frame = undefined;
  }

  #enter(): void {
    this.#frame?.element.focus();
    this.#frame?.send({ type: 'focus' });
  }

  #save(text: string | undefined): void {
    this.#lab!.text = text;
    if (!store(this.#lab!.key, text)) this.#frame?.send({ type: 'not kept' });
  }

  #receive(message: FromDock): void {
    const page = this.#page!;
    const focusPage = (fallback?: HTMLElement): void =>
      (this.#pressed?.button.isConnected ? this.#pressed.button : fallback)?.focus({ preventScroll: true });
    switch (message.type) {
      case 'blocks':
        return this.#showStates(message);
      case 'save':
        return this.#save(message.text);
      case 'renew':
        this.#save(undefined);
        this.#close();
        return this.#show();
      case 'enter':
        return this.#enter();
      case 'leave':
        return focusPage(page.bars.find(Boolean)?.button);
      case 'hide':
        this.#sheet.setState('hidden');
        return focusPage(this.#sheet.showButton);
      case 'error':
        return this.#fail(message.message, message.message);
      case 'not loaded': {
        const said = `${panelWords[page.locale].notLoaded} (${message.address})`;
        return this.#fail(said, `the lab could not be loaded: ${message.address}`, true);
      }
    }
  }

  #fail(forReader: string, message: string, canRetry = false): void {
    this.#sheet.cover(forReader, canRetry);
    this.#page!.element.dispatchEvent(new CustomEvent('error', { detail: { message } }));
  }

  #showStates({ path, hosts, states }: Extract<FromDock, { type: 'blocks' }>): void {
    const page = this.#page!;
    this.#sheet.cover(undefined);
    this.#unanswered = undefined;
    if (path !== page.path) return;
    const keepInView = this.#pressed && this.#sheet.watch(this.#pressed.pre);
    for (const [block, bar] of page.bars.entries()) {
      const state = states[block];
      if (!bar || !state) continue;
      const choose = (host: string): void => this.#frame?.send({ type: 'choose', block, host });
      const enterTerminal = (): void => {
        this.#pressed = bar;
        this.#show();
        this.#enter();
      };
      const controls = this.#controls.get(bar) ?? new BlockControls(bar, { choose, enterTerminal });
      this.#controls.set(bar, controls);
      const ending = controls.show(state, hosts, page.locale);
      if (ending !== undefined) this.#sheet.say(ending);
    }
    this.#sheet.fit();
    // Buttons may have taken a line of their own.
    keepInView?.();
  }
}
