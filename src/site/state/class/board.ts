import { signal } from '@preact/signals';
import type { BoardNews, TeacherAction, LearnerRow, SentLab } from '../../../classroom/protocol.ts';
import type { ClassConnection } from '../../../classroom/server-connection.ts';
import { dropClass, type Teacher } from './own-classes.ts';

/** The teacher's side of a live class: what the server reports, and what the teacher can do. */
export class BoardState {
  readonly teacher: Teacher;
  /** The learners, in the order in which they joined. */
  readonly rows = signal<readonly LearnerRow[]>([]);
  readonly doorOpen = signal(true);
  /** The server's time, estimated from its last message, and the age of that message. */
  readonly serverTime = signal(Date.now());
  readonly secondsWithoutNews = signal(0);
  readonly hasEnded = signal(false);
  /** The teacher's last action has not reached the server. */
  readonly isUnsent = signal(false);
  readonly #connection: ClassConnection;
  readonly #lasting = signal<readonly TeacherAction[]>([]);
  /** Keys that wait for the running request, because separate requests could arrive in another order. */
  readonly #keys: { learner: string; terminal: string; data: string }[] = [];
  #isTyping = false;

  constructor(teacher: Teacher, connection: ClassConnection) {
    this.teacher = teacher;
    this.#connection = connection;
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
      query: () => ({ ...this.teacher }),
      poll: () => this.#connection.post('board', this.teacher),
      onNews: (news) => {
        last = { at: performance.now(), serverTime: news.now };
        tick();
        this.#apply(news);
      },
      onEnded: () => {
        this.hasEnded.value = true;
        dropClass(this.teacher.code);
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

  endClass(): Promise<boolean> {
    return this.#tell('end', {});
  }

  labOf(learner: string, from: number, lab?: number): Promise<SentLab> {
    return this.#connection.post('lab', { ...this.teacher, learner, from, ...(lab === undefined ? {} : { lab }) });
  }

  /** Adds the teacher's own lab to the class, which can be shown to all learners. */
  joinAsTeacher(name: string): Promise<{ id: string; token: string; name: string; last: number }> {
    return this.#connection.post('join', { ...this.teacher, name });
  }

  #apply(news: BoardNews): void {
    this.doorOpen.value = news.doorOpen;
    this.#lasting.value = news.lasting;
    const known = news.whole ? [] : this.rows.value;
    const changed = new Map(news.rows.map((row) => [row.id, row]));
    this.rows.value = [
      ...known.filter(({ id }) => !news.gone.includes(id)).map((row) => changed.get(row.id) ?? row),
      ...news.rows.filter(({ id }) => !known.some((row) => row.id === id)),
    ];
  }

  /** Posts a request to the server. Resolves to whether it succeeded. */
  async #tell(name: string, body: object): Promise<boolean> {
    const isSent = await this.#connection.post(name, { ...this.teacher, ...body }).then(
      () => true,
      () => false,
    );
    this.isUnsent.value = !isSent;
    return isSent;
  }
}
