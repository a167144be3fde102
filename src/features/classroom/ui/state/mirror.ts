import { signal } from '@preact/signals';
import type { SentLab } from '../../model/protocol.ts';
import type { LabRun } from '../../../../client/run.ts';
import { sameHeader } from '../../../../client/script.ts';
import { hostOf } from '../../../../lab/script/tabs.ts';
import { LabStore } from '../../../../client/storage/lab-store.ts';
import { MemoryBackend } from '../../../../client/storage/memory.ts';
import type { ScriptLine } from '../../../../lab/index.ts';
import { openLab } from '../../../../lab/worker/open.ts';
import { linesFromText } from '../../../../sharing/index.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { LabPage } from '../../../../ui/lab/lab-page.ts';

/** Another person's lab, replayed here from the script that their page sends. */
export class Mirror {
  /** A read-only lab; undefined until the first answer has named its hosts. */
  readonly page = signal<LabPage | undefined>(undefined);
  readonly #locale: Locale;
  readonly #ask: (from: number, lab?: number) => Promise<SentLab>;
  #lines: readonly ScriptLine[] = [];
  /** The number of the first line that the lab's current run hasn't been given. */
  #nextLine = 0;
  #sent: SentLab | undefined;
  #asking: Promise<void> | undefined;
  #isClosed = false;

  /** @param ask requests the lab, from a line on */
  constructor(locale: Locale, ask: (from: number, lab?: number) => Promise<SentLab>) {
    this.#locale = locale;
    this.#ask = ask;
  }

  /** Requests new lines. */
  refresh(): Promise<void> {
    return (this.#asking ??= this.#refresh().finally(() => (this.#asking = undefined)));
  }

  close(): void {
    this.#isClosed = true;
    this.page.value?.lab.close();
  }

  async #refresh(): Promise<void> {
    const [before, known] = [this.#sent, this.#lines];
    const sent = await this.#ask(before ? known.length : 0, before?.lab);
    if (this.#isClosed) return;
    const isSame = before?.lab === sent.lab;
    const fresh = sent.parts.flatMap(({ lines, since, first }) => linesFromText(lines, since, first));
    this.#sent = sent;
    this.#lines = isSame ? [...known, ...fresh.filter(({ seq }) => seq >= known.length)] : fresh;
    const page = this.#pageFor(sent);
    if (isSame) this.#catchUp(page);
    else page.lab.show({ header: sent.header, lines: this.#lines, now: sent.now });
  }

  /** New lines wait while the lab shows an earlier moment, or is still replaying. */
  #catchUp({ lab }: LabPage): void {
    if (lab.phase.is !== 'live' || !this.#sent) return;
    lab.follow(this.#lines.slice(this.#nextLine), this.#sent.now);
    this.#nextLine = this.#lines.length;
  }

  #watch(page: LabPage, run: LabRun): void {
    this.#nextLine = (run.recording?.lines.at(-1)?.seq ?? -1) + 1;
    const showLastTerminal = (): void => {
      const typed = run.lines.findLast(({ input }) => input.type === 'terminal.input')?.input;
      if (typed?.type === 'terminal.input') page.terminals.show(hostOf(typed.terminal));
    };
    run.on('line', () => page.lab.isReady && showLastTerminal());
    run.on('ready', () => {
      showLastTerminal();
      this.#catchUp(page);
    });
  }

  /** The learner may have moved to a lesson with other hosts. */
  #pageFor({ header }: SentLab): LabPage {
    const current = this.page.value;
    if (current && sameHeader(current.lab.header, header)) return current;
    current?.lab.close();
    const store = new LabStore(new MemoryBackend());
    const page = new LabPage({ locale: this.#locale, header, name: '', store, connect: openLab, isReadOnly: true });
    page.lab.time.setPaused(true);
    page.lab.eachRun((run) => this.#watch(page, run));
    return (this.page.value = page);
  }
}
