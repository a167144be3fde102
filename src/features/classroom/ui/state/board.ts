import { computed, signal } from '@preact/signals';
import { toBase64 } from '../../../../sharing/base64.ts';
import { roleOfKey } from '../../model/access.ts';
import { actionsToReach } from '../../model/agenda-actions.ts';
import type { BoardNews, TeacherAction, LearnerRow, RemovedLearner, SentLab } from '../../model/protocol.ts';
import type { Agenda, AgendaItem } from '../../../plans/model/agenda.ts';
import type { ClassConnection } from '../../model/server-connection.ts';
import { dropKey, forgetClass, keepClass, ownClass, rememberClass, updateClass, type Teacher } from './own-classes.ts';
import { people, signOut } from './people.ts';
import type { OwnClass } from './sign-in.ts';
import { present } from '../../../plans/ui/slides/presentation.ts';

/** Milliseconds for which a failed action is reported, unless the board reconnects first. Then any news clears it. */
const unsentFor = 10_000;

/** The teacher's side of a live class: what the server reports, and what the teacher can do. */
export class BoardState {
  readonly teacher: Teacher;
  /** The learners, in the order in which they joined. */
  readonly rows = signal<readonly LearnerRow[]>([]);
  /** The learners who can be brought back, starting with the one who was removed last. */
  readonly removed = signal<readonly RemovedLearner[]>([]);
  readonly doorOpen = signal(true);
  /** The server's latest message; undefined until the first one has arrived. */
  readonly news = signal<BoardNews | undefined>(undefined);
  /** The server's time, estimated from its last message, and the time since any message or heartbeat. */
  readonly serverTime = signal(Date.now());
  readonly secondsWithoutNews = signal(0);
  /** The class has ended, as of the server's clock. */
  readonly isReadOnly = computed(() => (this.news.value?.term.endsAt ?? Infinity) <= this.serverTime.value);
  /** The key opens no class anymore. */
  readonly isShutOut = signal(false);
  /** The key with which a new board should take this one's place, because this one's has been replaced. */
  readonly nextKey = signal<string | undefined>(undefined);
  /** Undefined until the server has accepted a link, and if the browser can't store it. */
  readonly signIn = signal<OwnClass | undefined>(undefined);
  /** The teacher's last action has not reached the server. */
  readonly isUnsent = signal(false);
  readonly #connection: ClassConnection;
  readonly #lasting = signal<readonly TeacherAction[]>([]);
  /** The teacher's changes to the plan, until the server has reported them back. */
  readonly #editedAgenda = signal<Agenda | undefined>(undefined);
  #editing = Promise.resolve(true);
  /** Keys that wait for the running request, because separate requests could arrive in another order. */
  readonly #keys: { learner: string; terminal: string; data: string }[] = [];
  #isTyping = false;
  #failedAt = 0;
  /** The key that this board has asked the server to change to. */
  #proposedKey: string | undefined;

  constructor(teacher: Teacher, connection: ClassConnection) {
    this.teacher = teacher;
    this.#connection = connection;
    this.#readSignIn();
  }

  /** The server refuses what an assistant may not do, so the board doesn't offer it. */
  get isAssistant(): boolean {
    return roleOfKey(this.teacher.key) === 'assistant';
  }

  /** Whether this board may direct the class: it's the teacher's, and the class hasn't ended. */
  get canLead(): boolean {
    return !this.isAssistant && !this.isReadOnly.value;
  }

  /** Follows the class. Returns a function that stops it. */
  follow(): () => void {
    // Unlike the date, `performance.now()` does not jump when somebody sets the clock.
    let last = { at: performance.now(), serverTime: this.serverTime.peek() };
    const tick = (): void => {
      const elapsed = performance.now() - last.at;
      this.serverTime.value = last.serverTime + elapsed;
      this.secondsWithoutNews.value = Math.round(elapsed / 1000);
    };
    const clock = setInterval(tick, 1_000);
    const stop = this.#connection.follow<BoardNews>({
      stream: 'board',
      query: () => ({ code: this.teacher.code, key: this.teacher.key }),
      poll: () => this.#connection.post('board', this.teacher),
      onNews: (news) => {
        last = { at: performance.now(), serverTime: news.now };
        if (news.whole || performance.now() - this.#failedAt > unsentFor) this.isUnsent.value = false;
        // Only once: whoever has signed out since mustn't be signed in again by a reconnection.
        if (!this.news.peek()) keepClass(this.teacher);
        if (news.whole) this.#readSignIn();
        tick();
        this.#apply(news);
      },
      onHeartbeat: () => {
        const at = performance.now();
        last = { at, serverTime: last.serverTime + at - last.at };
        tick();
      },
      onEnded: () => {
        const stored = dropKey(this.teacher);
        this.nextKey.value = this.#proposedKey ?? stored;
        this.isShutOut.value = this.nextKey.value === undefined;
      },
    });
    return () => {
      clearInterval(clock);
      stop();
    };
  }

  /** The teacher's last action of a type that is still in effect, such as a pause, on whichever board it was made. */
  lastingAction<T extends TeacherAction['type']>(type: T): Extract<TeacherAction, { type: T }> | undefined {
    return this.#lasting.value.find((action): action is Extract<TeacherAction, { type: T }> => action.type === type);
  }

  /** The plan that the class follows. Its times are the server's. */
  get agenda(): Agenda | undefined {
    const agenda = this.#editedAgenda.value ?? this.lastingAction('agenda');
    return agenda?.items.length ? agenda : undefined;
  }

  /** The folder of the lesson that the teacher has chosen for the class. */
  get lesson(): string | undefined {
    const { agenda } = this;
    return agenda?.items[agenda.at]?.folder ?? this.lastingAction('lesson')?.lesson ?? this.news.value?.settings.lesson;
  }

  /** Changes the plan. An agenda without `since` starts its current item, and tells learners to open it. */
  setAgenda(agenda: Agenda): Promise<boolean> {
    const { items, at, since } = agenda;
    const actions: TeacherAction[] =
      since === undefined ? actionsToReach(items, at) : [{ type: 'agenda', items, at, since }];
    const edited = { items, at, since: since ?? Math.round(this.serverTime.peek()) };
    this.#editedAgenda.value = edited;
    // One change after another, because separate requests could arrive in another order.
    this.#editing = this.#editing.then(async () => {
      let isSent = true;
      for (const action of actions)
        isSent &&= await this.act(action.type === 'agenda' ? { ...action, ...edited } : action);
      if (this.#editedAgenda.peek() !== edited) return isSent;
      if (isSent)
        this.#setLasting([
          ...this.#lasting.peek().filter(({ type }) => type !== 'agenda'),
          { type: 'agenda', ...edited },
        ]);
      this.#editedAgenda.value = undefined;
      return isSent;
    });
    return this.#editing;
  }

  /** Takes the class to a lesson. If the class has a plan without it, it's added after the current item. */
  goToLesson(lesson: AgendaItem & { readonly folder: string }): Promise<boolean> {
    const { agenda } = this;
    if (!agenda) return this.act({ type: 'lesson', lesson: lesson.folder, title: lesson.title });
    const { items, at } = agenda;
    const coming = items.findIndex(({ folder }, i) => i >= at && folder === lesson.folder);
    if (coming >= 0) return this.setAgenda({ items, at: coming });
    const next = Math.min(at + 1, items.length);
    return this.setAgenda({ items: items.toSpliced(next, 0, lesson), at: next });
  }

  /** Makes the slides in this browser follow the class. */
  presentAgenda(): void {
    const { agenda } = this;
    if (agenda?.since === undefined) return;
    const since = agenda.since + Date.now() - this.serverTime.peek();
    present({ items: agenda.items, at: agenda.at, since, code: this.teacher.code });
  }

  act(action: TeacherAction, to?: readonly string[]): Promise<boolean> {
    return this.#tell('act', { deed: action, ...(to ? { to } : {}) });
  }

  /** Types into the terminal of a learner who has agreed to it. */
  async typeAlong(learner: string, terminal: string, data: string): Promise<void> {
    const last = this.#keys.at(-1);
    if (last?.learner === learner && last.terminal === terminal) last.data += data;
    else this.#keys.push({ learner, terminal, data });
    if (this.#isTyping) return;
    this.#isTyping = true;
    for (let next = this.#keys.shift(); next; next = this.#keys.shift()) {
      const { learner: to, ...keys } = next;
      await this.act({ type: 'input', input: { type: 'terminal.input', ...keys } }, [to]);
    }
    this.#isTyping = false;
  }

  setDoor(open: boolean): Promise<boolean> {
    return this.#tell('door', { open });
  }

  removeLearner(learner: string): Promise<boolean> {
    return this.#tell('remove', { learner });
  }

  restoreLearner(learner: string): Promise<boolean> {
    return this.#tell('restore', { learner });
  }

  /** Deletes the work of a learner who has been removed. */
  eraseLearner(learner: string): Promise<boolean> {
    return this.#tell('erase', { learner });
  }

  /** The new key is noted before it's sent, so that the teacher still has it if the answer gets lost. */
  async replaceKey(): Promise<void> {
    const key = (this.#proposedKey ??= toBase64(crypto.getRandomValues(new Uint8Array(16))));
    const next = { code: this.teacher.code, key };
    updateClass(next.code, { spareKey: key });
    await this.request('replace-key', { newKey: key }).catch(async (error: unknown) => {
      // The request may have succeeded, now or at an earlier attempt.
      await this.#connection.post('board', next).catch(() => Promise.reject(error as Error));
    });
    keepClass(next);
    this.nextKey.value = key;
  }

  /** Takes the answer to whether the computer is the teacher's own. */
  remember(isRemembered: boolean): void {
    if (!isRemembered) this.#leaveOwnLab();
    rememberClass(this.teacher.code, isRemembered);
    this.#readSignIn();
  }

  /** The teacher has been given their link. */
  confirmLink(): void {
    updateClass(this.teacher.code, { isNew: false });
    this.#readSignIn();
  }

  /** Returns false if the browser couldn't store that. */
  signOut(): boolean {
    this.#leaveOwnLab();
    return forgetClass(this.teacher.code);
  }

  #leaveOwnLab(): void {
    for (const person of people())
      if (person.profile === '' && person.member?.code === this.teacher.code) signOut(person);
  }

  #readSignIn(): void {
    const stored = ownClass(this.teacher.code);
    this.signIn.value = stored?.key === this.teacher.key ? stored : undefined;
  }

  endClass(): Promise<boolean> {
    return this.#tell('end', {});
  }

  deleteClass(): Promise<boolean> {
    return this.#tell('delete', {});
  }

  labOf(learner: string, from: number, lab?: number): Promise<SentLab> {
    return this.#connection.post('lab', { ...this.teacher, learner, from, ...(lab === undefined ? {} : { lab }) });
  }

  /** Adds the teacher's own lab to the class, which can be shown to all learners. */
  joinAsTeacher(name: string): Promise<{ id: string; token: string; name: string; last: number }> {
    return this.#connection.post('join', { ...this.teacher, name });
  }

  #setLasting(actions: readonly TeacherAction[]): void {
    const before = JSON.stringify(this.lastingAction('agenda'));
    this.#lasting.value = actions;
    if (JSON.stringify(this.lastingAction('agenda')) !== before) this.presentAgenda();
  }

  #apply(news: BoardNews): void {
    this.doorOpen.value = news.doorOpen;
    this.removed.value = news.removed;
    this.news.value = news;
    this.#setLasting(news.lasting);
    const known = news.whole ? [] : this.rows.value;
    const changed = new Map(news.rows.map((row) => [row.id, row]));
    this.rows.value = [
      ...known.filter(({ id }) => !news.gone.includes(id)).map((row) => changed.get(row.id) ?? row),
      ...news.rows.filter(({ id }) => !known.some((row) => row.id === id)),
    ].sort((a, b) => a.joined - b.joined);
  }

  /** Posts a request as the teacher, and returns the answer. */
  request<T>(name: string, body: object = {}): Promise<T> {
    return this.#connection.post(name, { ...this.teacher, ...body });
  }

  /** Posts a request to the server. Resolves to whether it succeeded. */
  async #tell(name: string, body: object): Promise<boolean> {
    const isSent = await this.request(name, body).then(
      () => true,
      () => false,
    );
    this.isUnsent.value = !isSent;
    if (!isSent) this.#failedAt = performance.now();
    return isSent;
  }
}
