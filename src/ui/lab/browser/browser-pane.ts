import { signal } from '@preact/signals';
import type { LabController } from '../../../client/controller.ts';
import { repeatedRequestId } from '../../../client/moments.ts';
import type { FromLab, Input } from '../../../lab/index.ts';

/** The answer to a request: a page, or the reason why there is none. */
export type Page = Extract<FromLab, { type: 'request.done' }>;

type PageRequest = Omit<Extract<Input, { type: 'request' }>, 'type' | 'id'>;

/** The state of the browser pane, which shows one page at a time and runs on a machine outside the cluster. */
export class BrowserPane {
  /** The text of the address bar. */
  readonly address = signal('');
  readonly page = signal<Page | undefined>(undefined);
  /** The number of requests without an answer, including the one under way. */
  readonly pending = signal(0);
  /** The visited addresses, oldest first. */
  readonly visited = signal<readonly string[]>([]);
  /** The page that is shown was opened by the pane, not by the learner. */
  readonly isPreview = signal(false);
  readonly #lab: LabController;
  readonly #language: string;
  #count = 0;
  /** The ID of the request whose answer is awaited. */
  #current: string | undefined;
  /** The addresses that the pane has opened by itself in this run, or tried to open. */
  #previewed = new Set<string>();

  /** @param language the one in which it asks for pages */
  constructor(lab: LabController, language: string) {
    this.#lab = lab;
    this.#language = language;
    lab.eachRun(() => {
      this.stop();
      this.page.value = undefined;
      this.#previewed = new Set();
    });
  }

  /** Goes to an address, with `times` requests one after another. */
  visit(address: string, { form, times = 1 }: { form?: string; times?: number } = {}): void {
    const url = address.trim();
    if (url === '') return;
    if (this.pending.value === 0) this.visited.value = [...this.visited.value.filter((each) => each !== url), url];
    this.address.value = url;
    this.pending.value = times;
    void this.#request({ url, ...(form === undefined ? {} : { form }) });
  }

  /** Opens the first of these pages that answers, unless there is a page or the learner has asked for one. */
  preview(urls: readonly string[]): void {
    const url = urls.find((each) => !this.#previewed.has(each));
    if (url === undefined || this.#current !== undefined || this.page.value || this.visited.value.length > 0) return;
    this.#previewed.add(url);
    void this.#request({ url, preview: true });
  }

  goBack(): void {
    const before = this.visited.value.at(-2);
    if (before === undefined) return;
    this.visited.value = this.visited.value.slice(0, -2);
    this.visit(before);
  }

  /** Stops waiting for answers. */
  stop(): void {
    this.#current = undefined;
    this.pending.value = 0;
  }

  /** @param first the ID of the request that this one repeats */
  async #request(request: PageRequest, first?: string): Promise<void> {
    const n = ++this.#count;
    const id = (this.#current = first === undefined ? `browser:${n}` : repeatedRequestId(first, n));
    const page = await this.#lab.ask(
      { type: 'input', input: { type: 'request', id, ...request, language: this.#language } },
      (message): message is Page => message.type === 'request.done' && message.id === id,
    );
    if (id !== this.#current) return;
    if (!page || (request.preview && page.fault)) return this.stop();
    this.isPreview.value = request.preview ?? false;
    this.page.value = page;
    this.address.value = page.url;
    if (this.pending.value <= 1) return this.stop();
    this.pending.value--;
    void this.#request({ url: request.url }, first ?? id);
  }
}
