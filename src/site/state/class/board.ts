import { signal } from '@preact/signals';
import type { BoardNews, TeacherAction, LearnerRow, SentLab } from '../../../classroom/protocol.ts';
import { connectToClass, type ClassConnection } from '../../../classroom/server-connection.ts';
import { siteRoot } from './membership.ts';
import { dropClass, type Teacher } from './own-classes.ts';

/* The teacher's side of a live class. */

/** Milliseconds after which a learner counts as stuck on a condition, and after which a silent page counts as closed. */
const [stuckAfter, awayAfter] = [300_000, 90_000];

/** The learners, in the order in which they joined. */
export const rows = signal<readonly LearnerRow[]>([]);
export const doorOpen = signal(true);
const lasting = signal<readonly TeacherAction[]>([]);
/** The server's time, estimated from its last message, and the age of that message. */
export const serverTime = signal(Date.now());
export const secondsWithoutNews = signal(0);
export const classEnded = signal(false);
/** The teacher's last action has not reached the server. */
export const isUnsent = signal(false);

let made: ClassConnection | undefined;
const connection = (): ClassConnection => (made ??= connectToClass(siteRoot()));

/** Follows a class. Returns a function that stops it. */
export function followBoard(teacher: Teacher): () => void {
  // Unlike the date, `performance.now()` does not jump when somebody sets the clock.
  let last = { at: performance.now(), serverTime: serverTime.peek() };
  const tick = (): void => {
    const elapsed = performance.now() - last.at;
    serverTime.value = last.serverTime + elapsed;
    secondsWithoutNews.value = Math.round(elapsed / 1000);
  };
  const clock = setInterval(tick, 1_000);
  const stop = connection().follow<BoardNews>({
    stream: 'board',
    query: () => ({ ...teacher }),
    poll: () => connection().post('board', teacher),
    onNews: (news) => {
      last = { at: performance.now(), serverTime: news.now };
      tick();
      doorOpen.value = news.doorOpen;
      lasting.value = news.lasting;
      const known = news.whole ? [] : rows.value;
      const changed = new Map(news.rows.map((row) => [row.id, row]));
      rows.value = [
        ...known.filter(({ id }) => !news.gone.includes(id)).map((row) => changed.get(row.id) ?? row),
        ...news.rows.filter(({ id }) => !known.some((row) => row.id === id)),
      ];
    },
    onEnded: () => {
      classEnded.value = true;
      dropClass(teacher.code);
    },
  });
  return () => {
    clearInterval(clock);
    stop();
  };
}

/**
 * Whether the learner's page is closed, or has no connection: open pages send something every 20 seconds. So a time far
 * in the future, from before the server's clock was set back, is as stale as one in the past.
 */
export const isAway = ({ seen }: LearnerRow): boolean => Math.abs(serverTime.value - seen) >= awayAfter;

export const isStuck = (row: LearnerRow): boolean =>
  !isAway(row) && row.heldSince !== undefined && serverTime.value - row.heldSince >= stuckAfter;

/** Whether two learners are stuck on the same condition of the same step. */
export const areHeldAlike = ({ standing: a }: LearnerRow, { standing: b }: LearnerRow): boolean =>
  a?.unmet !== undefined && a.unmet.name === b?.unmet?.name && a.step === b.step && a.lesson === b.lesson;

/**
 * Who needs help first: raised hands, then who has been stuck longest, each followed by those with the same condition.
 * The others keep their order, so that rows do not jump; those whose page is closed come last.
 */
export function inBoardOrder(all: readonly LearnerRow[]): LearnerRow[] {
  const learners = all.filter(({ teacher }) => !teacher);
  const hands = learners.filter(({ hand }) => hand).sort((a, b) => (a.handSince ?? 0) - (b.handSince ?? 0));
  const stuck = learners.filter((row) => !row.hand && isStuck(row)).sort((a, b) => a.heldSince! - b.heldSince!);
  const groups = stuck.filter((row, i) => stuck.findIndex((other) => areHeldAlike(row, other)) === i);
  const others = learners.filter((row) => !row.hand && !isStuck(row));
  return [
    ...hands,
    ...groups.flatMap((first) => stuck.filter((row) => areHeldAlike(first, row))),
    ...others.filter((row) => !isAway(row)),
    ...others.filter(isAway),
  ];
}

/** The teacher's last action of a type that is still in effect, such as a pause, on whichever board it was made. */
export const lastingAction = <T extends TeacherAction['type']>(
  type: T,
): Extract<TeacherAction, { type: T }> | undefined =>
  lasting.value.find((action): action is Extract<TeacherAction, { type: T }> => action.type === type);

/** Posts a request to the server. Resolves to whether it succeeded. */
async function tell(name: string, body: object): Promise<boolean> {
  isUnsent.value = !(await connection()
    .post(name, body)
    .then(
      () => true,
      () => false,
    ));
  return !isUnsent.value;
}

export const act = (teacher: Teacher, action: TeacherAction, to?: readonly string[]): Promise<boolean> =>
  tell('act', { ...teacher, deed: action, ...(to ? { to } : {}) });

/** Keys to send after the present request: separate requests could arrive in another order. */
let waiting = '';
let isTyping = false;

/** Types into the terminal of a learner who has agreed to it. */
export async function typeAlong(teacher: Teacher, learner: string, terminal: string, keys: string): Promise<void> {
  waiting += keys;
  if (isTyping) return;
  isTyping = true;
  while (waiting !== '') {
    const data = waiting;
    waiting = '';
    await act(teacher, { type: 'input', input: { type: 'terminal.input', terminal, data } }, [learner]);
  }
  isTyping = false;
}

export const setDoor = (teacher: Teacher, open: boolean): Promise<boolean> => tell('door', { ...teacher, open });

export const removeLearner = (teacher: Teacher, learner: string): Promise<boolean> =>
  tell('remove', { ...teacher, learner });

export const endClass = (teacher: Teacher): Promise<boolean> => tell('end', teacher);

export const labOf = (teacher: Teacher, learner: string, from: number, lab?: number): Promise<SentLab> =>
  connection().post('lab', { ...teacher, learner, from, ...(lab === undefined ? {} : { lab }) });

/** Adds the teacher's own lab to the class, which can be shown to all learners. */
export const joinAsTeacher = (
  teacher: Teacher,
  name: string,
): Promise<{ id: string; token: string; name: string; last: number }> =>
  connection().post('join', { ...teacher, name });
