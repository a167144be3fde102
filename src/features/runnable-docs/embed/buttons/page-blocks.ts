import { localeAround } from '../../../../ui/embedded/page-locale.ts';
import { readBlocks, type BlockSource } from '../../../../blocks/page.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { buttonWords } from '../../words/index.ts';
import type { ClusterAttributes } from '../../../../blocks/cluster.ts';
import { findBlocks } from './read-html.ts';
import { RunBar } from './run-bar.ts';

/** Milliseconds for which changes of the page are collected. */
const delay = 50;

/** React and Vue report an error if the HTML changes before they have taken it over. These are Docusaurus and VitePress. */
const isHydrating = (): boolean =>
  document.documentElement.dataset['hasHydrated'] === 'false' ||
  ('__VP_HASH_MAP__' in self && !('__vue_app__' in (document.getElementById('app') ?? {})));

function isSelector(text: string): boolean {
  try {
    document.head.matches(text);
    return true;
  } catch {
    return false;
  }
}

/** The code blocks of a `<swarm-lab blocks>` and their buttons. It follows the page, whose blocks can change at any time. */
export class PageBlocks {
  readonly element: HTMLElement;
  /** Aborted when the element leaves the page. */
  readonly signal: AbortSignal;
  path = '';
  sources: readonly BlockSource[] = [];
  /** One for each source; undefined for those without buttons. */
  bars: readonly (RunBar | undefined)[] = [];
  /** The dock sets this. It's called after anything may have changed. */
  onRefresh: (() => void) | undefined;
  readonly #onPress: (block: number) => void;
  readonly #sizes = new ResizeObserver(() => this.#refreshSoon());
  #pres: readonly HTMLElement[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(element: HTMLElement, signal: AbortSignal, onPress: (block: number) => void) {
    this.element = element;
    this.signal = signal;
    this.#onPress = onPress;
    const refresh = (): void => this.#refreshSoon();
    const changes = new MutationObserver(refresh);
    changes.observe(document.documentElement, { attributes: true });
    changes.observe(document.body, { attributes: true });
    changes.observe(element, { attributes: true });
    const content = new MutationObserver(refresh);
    content.observe(document.body, { childList: true, characterData: true, subtree: true });
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', refresh, { signal });
    // The buttons stay in their corner while a block is scrolled sideways.
    const keepInPlace = ({ target }: Event): void => this.bars.find((bar) => bar?.pre === target)?.place();
    addEventListener('scroll', keepInPlace, { capture: true, signal });
    signal.addEventListener('abort', () => {
      for (const observer of [changes, content, this.#sizes]) observer.disconnect();
      for (const bar of this.bars) bar?.remove();
      clearTimeout(this.#timer);
    });
    this.#refresh();
  }

  get attributes(): ClusterAttributes {
    const [hosts = '', swarm = '', engine = ''] = ['hosts', 'swarm', 'engine'].map((name) =>
      this.element.getAttribute(name)?.trim(),
    );
    return { hosts, swarm, engine };
  }

  get locale(): Locale {
    return localeAround(this.element);
  }

  #refreshSoon(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      this.#refresh();
    }, delay);
  }

  #refresh(): void {
    if (isHydrating()) return this.#refreshSoon();
    // Frameworks write an attribute without a value as "true".
    const selector = this.element.getAttribute('blocks')?.replace(/^(?:true)?$/, 'pre') ?? 'pre';
    if (!isSelector(selector)) return console.error(`swarm-lab: blocks="${selector}" is not a CSS selector`);
    const found = findBlocks((pre) => (pre.closest(selector) ?? pre.querySelector(selector)) !== null);
    const [pres, sources] = [[...found.keys()], [...found.values()]];
    const isSame =
      JSON.stringify(sources) === JSON.stringify(this.sources) && pres.every((pre, i) => pre === this.#pres[i]);
    if (!isSame || this.path !== location.pathname) {
      for (const bar of this.bars) bar?.remove();
      this.#sizes.disconnect();
      [this.path, this.#pres, this.sources] = [location.pathname, pres, sources];
      this.bars = readBlocks(sources).map((block, i) => block && new RunBar(pres[i]!, block, () => this.#onPress(i)));
      for (const bar of this.bars) {
        bar?.label(buttonWords[this.locale][bar.block.file ? 'save' : 'run'], true);
        if (bar) this.#sizes.observe(bar.pre);
      }
    }
    for (const bar of this.bars) bar?.place();
    this.onRefresh?.();
  }
}
