import type { Locale } from '../../../../ui/words/index.ts';
import { panelWords } from '../../words/index.ts';
import { Sidebars } from './sidebars.ts';
import { readStored, store } from './tab-storage.ts';

const styles = new CSSStyleSheet();
styles.replaceSync(`:host { all: initial; font: 14px/1.45 system-ui, sans-serif; --surface: #fff; --ink: #152026 }
:host([theme=dark]) { --surface: #152026; --ink: #eff4f6 }
[hidden] { display: none !important }
section { position: fixed; inset: auto 0 0; z-index: 2147483000; border-top: 1px solid #768389; background: var(--surface); color: var(--ink); box-shadow: 0 -2px 16px #101c221f }
iframe { display: block; width: 100%; height: 100%; border: 0; color-scheme: normal }
.cover { position: absolute; inset: 0; display: flex; flex-wrap: wrap; gap: 12px; place-content: center; align-items: center; padding: 16px; background: var(--surface); overflow-wrap: anywhere }
[role=separator] { position: absolute; inset: -14px 0 auto; height: 16px; cursor: ns-resize; touch-action: none }
[role=separator]::after { content: ''; position: absolute; inset: 8px calc(50% - 24px) auto; height: 5px; border-radius: 3px; background: #768389 }
button { padding: 6px 12px; border: 1px solid #768389; border-radius: 6px; background: var(--surface); color: var(--ink); font: inherit; cursor: pointer }
.show { position: fixed; right: 16px; bottom: 16px; z-index: 2147483000; border-color: #91c9d4; background: #026477; color: #fff; font-weight: 600 }
:focus-visible { outline: 2px solid #006c93; box-shadow: 0 0 0 4px #fff }
.room { position: absolute; left: 0; width: 1px; visibility: hidden }
.said { position: fixed; top: 0; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%) }
@media print { * { display: none !important } }`);

const [heightKey, hiddenKey] = ['swarmbox:dock-height', 'swarmbox:dock-hidden'];
/** In pixels: the least height of the dock, what it leaves of the page, and the step of an arrow key. */
const [lowest, leftOfPage, step] = [160, 120, 24];

function create<K extends keyof HTMLElementTagNameMap>(tag: K, properties: Partial<HTMLElementTagNameMap[K]> = {}) {
  return Object.assign(document.createElement(tag), properties);
}

/** The box at the bottom of the window that holds the dock's frame. It can be resized and hidden. */
export class Sheet {
  readonly section = create('section', { hidden: true });
  readonly showButton = create('button', { className: 'show', hidden: true });
  readonly retryButton = create('button');
  readonly hideButton = create('button');
  readonly #handle = create('div', { role: 'separator', tabIndex: 0 });
  readonly #message = create('span', { role: 'status' });
  readonly #cover = create('div', { className: 'cover' });
  /** Makes the page longer, so that its end can be scrolled above the dock. */
  readonly #room = create('div', { className: 'room' });
  readonly #said = create('div', { className: 'said', role: 'status' });
  readonly #sidebars = new Sidebars();
  #wanted = Number(readStored(heightKey)) || undefined;

  constructor(root: ShadowRoot) {
    root.adoptedStyleSheets = [styles];
    this.#cover.append(this.#message, this.retryButton, this.hideButton);
    this.section.append(this.#handle, this.#cover);
    root.append(this.section, this.showButton, this.#room, this.#said);
    const handle = this.#handle;
    handle.onpointerdown = ({ pointerId }) => handle.setPointerCapture(pointerId);
    handle.onpointermove = ({ pointerId, clientY }) =>
      handle.hasPointerCapture(pointerId) && this.#resize(innerHeight - clientY);
    handle.onkeydown = (event) => {
      const change = { ArrowUp: step, ArrowDown: -step, Home: -Infinity, End: Infinity }[event.key];
      if (change === undefined) return;
      event.preventDefault();
      this.#resize(this.#height + change);
    };
    addEventListener('resize', () => this.fit());
  }

  /** Whether the reader has hidden it in this tab. */
  get wasHidden(): boolean {
    return readStored(hiddenKey) !== undefined;
  }

  get #height(): number {
    // A request's path in the diagram needs 340 pixels.
    const usual = innerWidth < 700 ? innerHeight / 2 : Math.min(340, innerHeight / 2);
    return Math.round(Math.max(lowest, Math.min(this.#wanted ?? usual, innerHeight - leftOfPage)));
  }

  translate(locale: Locale): void {
    const w = panelWords[locale];
    this.section.ariaLabel = w.title;
    this.#handle.ariaLabel = w.resize;
    [this.showButton.textContent, this.retryButton.textContent, this.hideButton.textContent] = [
      w.show,
      w.retry,
      w.hide,
    ];
  }

  /** `hidden` leaves a button that brings it back. `absent` is for a page without blocks. */
  setState(state: 'shown' | 'hidden' | 'absent'): void {
    this.section.hidden = state !== 'shown';
    this.showButton.hidden = state !== 'hidden';
    if (state !== 'absent') store(hiddenKey, state === 'hidden' ? '' : undefined);
    this.fit();
  }

  /** Shows a message in place of the frame, or else the frame. */
  cover(message: string | undefined, canRetry = false): void {
    this.#cover.hidden = message === undefined;
    this.#message.textContent = message ?? '';
    this.retryButton.hidden = !canRetry;
  }

  /** Tells screen readers. */
  say(text: string): void {
    this.#said.textContent = text;
  }

  /** Adapts to the size of the window and the length of the page. */
  fit(): void {
    const height = this.section.hidden ? 0 : this.#height;
    const [root, room] = [document.documentElement, this.#room.style];
    this.section.style.height = `${height}px`;
    Object.assign(this.#handle, { ariaValueNow: height, ariaValueMin: lowest, ariaValueMax: innerHeight - leftOfPage });
    const end = document.body.getBoundingClientRect().top + scrollY + document.body.scrollHeight;
    [room.top, room.height] = [`${height && end}px`, `${height && height + 2 * step}px`];
    this.#sidebars.makeRoom(height);
    // Browsers then keep whatever gets the focus above the dock.
    root.style.scrollPaddingBottom = height > 0 ? `${height + step}px` : '';
  }

  /** Scrolls the page until the dock doesn't cover a block, or as much of it as fits. */
  reveal(block: HTMLElement): void {
    const { top, bottom } = block.getBoundingClientRect();
    const covered = bottom + step - (innerHeight - this.#height);
    // Many sites have a bar at the top of the window.
    const distance = Math.min(covered, top - leftOfPage);
    if (distance <= 0) return;
    let scroller = block.parentElement;
    while (
      scroller &&
      !(
        scroller.scrollHeight > scroller.clientHeight + distance &&
        /auto|scroll/.test(getComputedStyle(scroller).overflowY)
      )
    )
      scroller = scroller.parentElement;
    (scroller && scroller !== document.body ? scroller : self).scrollBy({ top: distance, behavior: 'instant' });
  }

  /** If a block is in view, returns a function that brings it back to where it is now, after the page has changed. */
  watch(block: HTMLElement): (() => void) | undefined {
    const before = block.getBoundingClientRect();
    if (this.section.hidden || before.bottom <= 0 || before.bottom > innerHeight - this.#height) return undefined;
    return () => {
      const { top, bottom } = block.getBoundingClientRect();
      if (bottom === before.bottom) return;
      scrollBy({ top: top - before.top, behavior: 'instant' });
      this.reveal(block);
    };
  }

  #resize(height: number): void {
    this.#wanted = Math.max(lowest, Math.min(height, innerHeight - leftOfPage));
    store(heightKey, String(this.#wanted));
    this.fit();
  }
}
