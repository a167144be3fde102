import { computed, signal } from '@preact/signals';
import { StorageError } from '../../../../client/storage/backend.ts';
import { solutionKey, type EarlierLab } from '../../../../client/storage/saved-lab.ts';
import type { LabPage } from '../../../../ui/lab/lab-page.ts';
import { siteRoot } from '../../../../ui/layout/site-root.ts';
import { savePage, whenSaving } from '../../../../ui/offline/reload.ts';
import { browserStore, tabChannel } from '../../../../ui/storage/browser-store.ts';
import { reopenPage } from '../../../../ui/storage/course-storage.ts';
import { formatShiftId } from '../../../on-call/model/shift/id.ts';
import { currentShift } from '../../../on-call/ui/shift/current-shift.ts';
import { connectToClass } from '../../model/server-connection.ts';
import { setAsideKey } from '../../model/work/receive.ts';
import { WorkSync } from '../../model/work/sync.ts';
import type { Membership } from './membership.ts';
import { noteUnsentWork } from './unsent-work.ts';

/** Milliseconds between two looks for new progress and solutions. */
const lookEvery = 1_000;
/** Every this many looks, a visible page also sends its lab and asks what other devices have stored. */
const looksPerExchange = 5;

/** Copies a member's work to the class server and back for as long as a page is open. */
export class WorkCopy {
  /** `unsent`: the server can't be reached or refuses; `unstored`: this browser's storage fails. */
  readonly status = signal<'copying' | 'copied' | 'unsent' | 'unstored'>('copying');
  /** The learner has taken this page's lab or shift further on another device. */
  readonly isOutdated = signal(false);
  /** Whether the server has the steps that were solved on this page; undefined until there is one. */
  readonly solved = signal<'sending' | 'sent' | undefined>(undefined);
  /** The learner's present ID and name, which the teacher may change. */
  readonly who;
  readonly #sync: WorkSync | undefined;
  readonly #page: () => LabPage | undefined;
  readonly #profile: string;
  /** When the lab that was set aside was saved. */
  readonly #setAsideAt = signal<string | undefined>(undefined);
  #solutions = 0;

  constructor({ id, name, token, profile = '' }: Membership, page: () => LabPage | undefined = () => undefined) {
    this.who = signal({ id, name });
    this.#page = page;
    this.#profile = profile;
    // Without a profile, the work is mixed with that of the browser's owner, which must not leave the browser.
    if (!profile) return;
    this.#sync = new WorkSync({
      token,
      store: browserStore(),
      post: connectToClass(siteRoot()).post,
      beforeChange: (entry) => this.#release(entry),
      onIdentified: (who) => this.identify(who),
    });
  }

  /** The names of the entries that the server has no room for. */
  get tooLarge(): string[] {
    return [...(this.#sync?.tooLarge.value.keys() ?? [])];
  }

  identify({ id, name }: { id: string; name: string }): void {
    const known = this.who.peek();
    if (known.id !== id || known.name !== name) this.who.value = { id, name };
  }

  /** Returns a function that stops it. */
  start(): () => void {
    const sync = this.#sync;
    if (!sync) return () => undefined;
    let [looks, isBusy] = [0, false];
    const timer = setInterval(() => {
      if (isBusy) return;
      isBusy = true;
      const isDue = ++looks % looksPerExchange === 0 && (!document.hidden || this.status.peek() !== 'copied');
      const done = isDue ? this.#exchangeOpenLab() : sync.sendNews().catch((error: unknown) => this.#report(error));
      void done.then(() => (isBusy = false));
    }, lookEvery);
    // The page reloads by itself only as the learner arrives, and never while they're working in it.
    const catchUp = async (exchange: Promise<void>): Promise<void> => {
      await exchange;
      if (this.isOutdated.peek() && !document.hidden) await this.reopen();
    };
    const onVisibilityChange = (): void => void catchUp(this.#saveAndExchange());
    document.addEventListener('visibilitychange', onVisibilityChange);
    const stopSaving = whenSaving(() => this.#saveAndExchange());
    const askBeforeClosing = (event: Event): void => {
      if (this.solved.peek() === 'sending') event.preventDefault();
    };
    addEventListener('beforeunload', askBeforeClosing);
    void catchUp(this.exchange());
    return () => {
      removeEventListener('beforeunload', askBeforeClosing);
      clearInterval(timer);
      document.removeEventListener('visibilitychange', onVisibilityChange);
      stopSaving();
    };
  }

  /** Whether a step was solved on this page, and the last attempt to send it has failed. */
  get isSolvedUnsent(): boolean {
    return this.solved.value === 'sending' && this.status.value === 'unsent';
  }

  /** Sends a step as soon as it's solved, because the learner may close the page next. Returns a function that stops it. */
  sendSolutionsOf({ lesson: runner }: LabPage): () => void {
    // A shift says for itself which incidents it has handed in.
    if (!this.#sync || !runner || runner.lesson.kind === 'incident') return () => undefined;
    const count = computed(() => runner.lesson.steps.filter(({ id }) => runner.progress.isSolved(id)).length);
    const before = count.peek();
    return count.subscribe((now) => {
      if (now === before) return;
      this.#solutions++;
      this.solved.value = 'sending';
      noteUnsentWork(this.#profile, true);
      void this.#saveAndExchange();
    });
  }

  /** As in `WorkSync`, but it reports a failure in `status`. */
  async exchange(labs?: readonly string[]): Promise<void> {
    if (!this.#sync) return;
    const solutions = this.#solutions;
    try {
      await this.#page()?.lab.autosave.flushed();
      const isComplete = await this.#sync.exchange(labs);
      this.status.value = 'copied';
      this.#takeSetAsideMark();
      if (solutions !== this.#solutions) return;
      noteUnsentWork(this.#profile, false);
      if (solutions > 0) this.solved.value = isComplete ? 'sent' : undefined;
    } catch (error) {
      this.#report(error);
    }
  }

  /** Loads the page again, with the work from the other device. */
  async reopen(): Promise<void> {
    await savePage();
    // A fragment that names a step would take the learner back to where they were on this device.
    const namesStep = (this.#page()?.lesson?.indexOf(location.hash.slice(1)) ?? -1) >= 0;
    if (namesStep || location.hash === '') reopenPage();
    else location.reload();
  }

  /** The earlier lab with the work that this browser hadn't sent when this page's lab came from another device. */
  get setAside(): EarlierLab | undefined {
    const saved = this.#setAsideAt.value;
    return saved ? this.#page()?.timeline.earlierLabs.find(({ lab }) => String(lab.saved) === saved) : undefined;
  }

  /** Goes back to the work that was set aside. The other device's becomes an earlier lab in turn. */
  openSetAside(): void {
    if (this.setAside) this.#page()!.lab.switchTo(this.setAside);
    this.dismissSetAside();
  }

  dismissSetAside(): void {
    this.#setAsideAt.value = undefined;
  }

  #takeSetAsideMark(): void {
    const page = this.#page();
    // A page that is outdated still shows the older lab.
    if (!page || this.isOutdated.peek()) return;
    const [{ values }, key] = [browserStore(), setAsideKey(page.lab.autosave.name)];
    const saved = values.get(key);
    if (saved === undefined) return;
    values.delete(key);
    this.#setAsideAt.value = saved;
  }

  #report(error: unknown): void {
    if (this.#page()) noteUnsentWork(this.#profile, true);
    this.status.value = error instanceof StorageError ? 'unstored' : 'unsent';
  }

  #exchangeOpenLab(): Promise<void> {
    const page = this.#page();
    const { lesson, labStep } = page?.lesson ?? {};
    // Solving a step again replaces its solution.
    const solutions = lesson && labStep ? [solutionKey(lesson.id, labStep)] : [];
    return this.exchange(page ? [page.lab.autosave.name, ...solutions] : []);
  }

  async #saveAndExchange(): Promise<void> {
    await this.#page()?.lab.save();
    await this.#exchangeOpenLab();
  }

  /** Keeps every tab from saving its older lab over the one that is arriving. */
  async #release(name: string): Promise<void> {
    const tabs = tabChannel();
    tabs.postMessage(name);
    tabs.close();
    const shift = currentShift().peek()?.progress.shift;
    if (shift && name.includes(formatShiftId(shift))) this.isOutdated.value = true;
    const autosave = this.#page()?.lab.autosave;
    if (autosave?.name !== name) return;
    this.isOutdated.value = true;
    autosave.giveWay();
    await autosave.flushed();
  }
}
