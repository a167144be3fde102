import { elementWords } from '../../ui/words/sections/element.ts';
import { incidentFolder } from '../../ui/embedded/frame-page.ts';
import { readEnvelope, type LabEvent, type LabRequest } from '../../ui/embedded/messages.ts';
import { openFrame } from '../../ui/embedded/open-frame.ts';
import { localeAround } from '../../ui/embedded/page-locale.ts';
import { addProperties, attributes, setAttribute, takeEarlierProperties } from './attributes.ts';
import { Channel } from './channel.ts';
import { isOnDark } from '../../ui/embedded/colours.ts';
import { ownExercise } from './exercise.ts';
import { stretch } from '../../ui/embedded/stretch.ts';
import { border, styles } from './styles.ts';

/*
 * `<swarm-lab>`: a frame with a lab, for pages of other sites. Until readers press the button, they load only this
 * script and the frame's poster. The frame is in a shadow root, so that the element's content, a link, is shown where
 * no script runs.
 */

const base = new URL('.', (document.currentScript as HTMLScriptElement).src);

type Extension = (element: HTMLElement, signal: AbortSignal) => void;

class SwarmLab extends HTMLElement {
  static readonly observedAttributes = [...attributes, 'lang'];

  readonly #channel = new Channel((event) => this.#tell(event));
  #frame: HTMLIFrameElement | undefined;
  /** Whether attributes have changed since the frame was made. */
  #isOutdated = false;
  /** The theme and language that were last sent to the frame. */
  #shown = '';
  /** Set while the frame fills the window. */
  #collapse: (() => void) | undefined;
  #gone = new AbortController();

  connectedCallback(): void {
    takeEarlierProperties(this);
    this.#gone = new AbortController();
    // The parser may not have reached the element's content yet.
    if (document.readyState !== 'loading') this.#draw();
    else document.addEventListener('DOMContentLoaded', () => this.#draw(), { once: true, signal: this.#gone.signal });
  }

  disconnectedCallback(): void {
    this.#expand(false);
    this.#gone.abort();
    this.#frame?.remove();
    this.#frame = undefined;
    this.#channel.close('the lab was removed from the page');
  }

  attributeChangedCallback(name: string, before: string | null, now: string | null): void {
    if (!this.#frame || before === now) return;
    if (name === 'step' && now) this.goto(now).catch(() => undefined);
    else if (name === 'height' && !this.#isAuto(before) && !this.#isAuto(now)) this.#setHeight(now);
    else if (name === 'lang' || name === 'theme') this.#follow();
    else {
      // Frameworks change several attributes one after the other.
      this.#isOutdated = true;
      queueMicrotask(() => this.#update());
    }
  }

  /**
   * Starts the lab, and types a command into its terminal where one is given. Resolves when it begins to load; the
   * event `ready` follows at its prompt. As a text, the function is the attribute `run`.
   */
  get run(): (line?: string) => Promise<void> {
    const run = (line?: unknown): Promise<void> =>
      this.request({ type: 'run', ...(typeof line === 'string' && { line }) }) as Promise<void>;
    return Object.assign(run, { toString: () => this.getAttribute('run') ?? '' });
  }

  set run(value: unknown) {
    setAttribute(this, 'run', value);
  }

  /** Starts the lab again at its first step. */
  reset(): Promise<void> {
    return this.request({ type: 'reset' }) as Promise<void>;
  }

  goto(step: string): Promise<void> {
    return this.request({ type: 'goto', step }) as Promise<void>;
  }

  /** Gives the lab a recorded script; the reader is asked before it runs. */
  script(script: string): Promise<void> {
    return this.request({ type: 'script', script }) as Promise<void>;
  }

  /** Sends any request of docs/reference/embedding-api.md. */
  request(request: LabRequest): Promise<unknown> {
    this.#update();
    // A frame below the visible part of the page would not load before the reader scrolls there.
    if (this.#frame && request.type !== 'goto' && request.type !== 'goal') this.#frame.loading = 'eager';
    return this.#channel.ask(request);
  }

  /** Whether the frame is as high as its content. An experiment's is by default. */
  #isAuto(height = this.getAttribute('height')): boolean {
    return height ? /^\s*auto\s*$/i.test(height) : Boolean(this.getAttribute('experiment'));
  }

  /** The box around the frame has the height, and keeps its place while the frame is expanded. */
  #setHeight(pixels: string | number | null): void {
    this.#frame!.parentElement!.style.height = Number(pixels) > 0 ? `${Number(pixels)}px` : '';
  }

  #expand(isExpanded: boolean): void {
    this.#collapse?.();
    this.#collapse = isExpanded ? stretch(this.#frame!) : undefined;
  }

  get #theme(): string {
    const theme = this.getAttribute('theme');
    return theme === 'light' || theme === 'dark' ? theme : isOnDark(this) ? 'dark' : 'light';
  }

  /** Draws the lab again if its attributes have changed. */
  #update(): void {
    if (!this.#isOutdated || !this.#frame) return;
    this.disconnectedCallback();
    this.connectedCallback();
  }

  #draw(): void {
    // The page's own code blocks take the place of the frame.
    if (this.hasAttribute('blocks')) return this.#extend('blocks', 'swarmboxBlocks');
    this.#isOutdated = false;
    const lesson = this.getAttribute('incident') ? incidentFolder : this.getAttribute('lesson');
    const query: Record<string, string> = { expands: '1' };
    for (const name of ['incident', 'step', 'text', 'view', 'diagram', 'focus', 'controls', 'fault']) {
      const value = this.getAttribute(name);
      if (value) query[name] = value;
    }
    if (this.getAttribute('start') === 'visible') query['run'] = 'visible';
    if (this.#isAuto()) query['height'] = 'auto';
    if (this.hasAttribute('remember')) query['remember'] = '1';
    // Makes the frame wait for the exercise, even if the reader has already pressed the button.
    if (!lesson) query['own'] = '1';
    const experiment = this.getAttribute('experiment');
    // No lesson has this name, so the frame explains what is missing.
    const folders = experiment ? [lesson || '-', experiment] : lesson ? [lesson] : [];
    this.#show(folders.map((name) => `${encodeURIComponent(name)}/`).join(''), query, (address) =>
      // The lesson does not exist, or the page's policy blocks the frame.
      this.#explain(`no lab at ${address}`, { missing: folders.join('/') }),
    );
    const { signal } = this.#gone;
    addEventListener('message', (event) => this.#greeted(event), { signal });
    const changes = new MutationObserver(() => this.#follow());
    for (const each of [document.documentElement, document.body]) changes.observe(each, { attributes: true });
    signal.addEventListener('abort', () => changes.disconnect());
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.#follow(), { signal });
  }

  /** Loads the script for an attribute that few pages use, and lets it work on this element until that is removed. */
  #extend(name: string, global: 'swarmboxBlocks' | 'swarmboxRemember'): void {
    const script = document.createElement('script');
    const { signal } = this.#gone;
    script.src = `${base.href}${name}.js`;
    script.onload = () => (self as unknown as Record<typeof global, Extension>)[global](this, signal);
    script.onerror = () => this.#frame && this.#explain(script.src, { missing: script.src, file: '1' });
    document.head.append(script);
  }

  /** Shows a page in the frame. If it sends no message after loading, calls back with its address. */
  #show(page: string, query: Record<string, string>, otherwise: (address: string) => void): void {
    const [theme, language] = [this.#theme, localeAround(this)];
    this.#shown = `${theme} ${language}`;
    const frame = document.createElement('iframe');
    const search = String(new URLSearchParams({ theme, ...query }));
    openFrame(frame, new URL(`${language}/${page}`, base), search, () => this.#channel.isOpen, otherwise);
    frame.loading = 'lazy';
    const texts = [...this.childNodes].map((node) => (node.nodeName === 'SCRIPT' ? '' : node.textContent));
    frame.title = texts.join('').trim().slice(0, 100) || 'Swarmbox';
    frame.allow = 'clipboard-write';
    // Where the frame has not loaded, paper shows the element's content and commands.
    const commands = document.createElement('pre');
    commands.textContent = this.getAttribute('run');
    const root = this.shadowRoot ?? this.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [styles];
    const box = document.createElement('div');
    box.append(frame);
    root.replaceChildren(box, document.createElement('slot'), commands);
    this.#frame = frame;
    this.#setHeight(this.getAttribute('height'));
  }

  /** Called when the frame has loaded, for the first time or again: opens a new channel to it. */
  #greeted({ source, data }: MessageEvent<unknown>): void {
    const frame = this.#frame;
    if (!source || source !== frame?.contentWindow || readEnvelope(data)?.['type'] !== 'hello') return;
    frame.parentElement!.className = 'there';
    this.#expand(false);
    this.#channel.open(source);
    if (!frame.src.includes('missing='))
      ownExercise(this)
        .then(
          (exercise) =>
            exercise !== undefined && this.#frame === frame && this.#channel.ask({ type: 'exercise', exercise }),
          (error: unknown) => {
            const { message } = error as Error;
            if (this.#frame === frame) this.#explain(message, { missing: message, file: '1' });
          },
        )
        .catch((error: unknown) => this.#tell({ type: 'error', message: (error as Error).message }));
    if (frame.src.includes('remember=')) this.#extend('remember', 'swarmboxRemember');
    this.#channel.sendWaiting();
  }

  /**
   * Says in the lab's place what is missing, above the element's content. The text comes from a page of the site, which
   * knows the lessons.
   */
  #explain(message: string, query: Record<string, string>): void {
    this.#tell({ type: 'error', message });
    this.#channel.close(message);
    this.#show('', query, () => {
      const text = document.createElement('p');
      text.textContent = `${elementWords[localeAround(this)].notShown} (${message})`;
      this.#frame?.parentElement?.replaceWith(text);
    });
    this.shadowRoot!.querySelector('slot')!.className = 'shown';
  }

  #tell(event: LabEvent & { swarmbox?: number }): void {
    if (event.type === 'expand') this.#expand(event.expanded);
    if (event.type === 'size' && this.#isAuto() && !this.#collapse) this.#setHeight(event.height + 2 * border);
    if (event.type === 'size') this.#frame!.parentElement!.style.setProperty('--print', `${event.printHeight ?? 0}px`);
    const { type, ...detail } = event;
    delete detail.swarmbox;
    this.dispatchEvent(new CustomEvent(type, { detail }));
  }

  /**
   * Sends the page's present theme and language to the frame. Colours may take a moment to change, so it checks twice.
   */
  #follow(again = true): void {
    const [theme, lang] = [this.#theme, localeAround(this)];
    if (again) setTimeout(() => this.#frame && this.#follow(false), 400);
    if (this.#shown === `${theme} ${lang}`) return;
    this.#shown = `${theme} ${lang}`;
    this.#channel.ask({ type: 'theme', theme: theme as 'light' }).catch(() => undefined);
    this.#channel.ask({ type: 'lang', lang }).catch(() => undefined);
  }
}

addProperties(SwarmLab);
if (!customElements.get('swarm-lab')) customElements.define('swarm-lab', SwarmLab);
