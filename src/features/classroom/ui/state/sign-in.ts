import { currentVisit, type Visit } from '../../../../ui/storage/visit.ts';

/* Learners and staff sign in alike: for a visit, unless they say that the computer is theirs. */

export interface SignIn {
  /** The class's. */
  readonly code: string;
  /** Whether the browser keeps it beyond the visit. Undefined if it was stored before 2.0.0, until its owner is asked. */
  readonly isRemembered?: boolean | undefined;
  /** Its owner has yet to be given the link that leads back in. */
  readonly isNew?: boolean;
}

/** A message to the learner, which is shown until they close it. */
export interface TeacherMessage {
  readonly n: number;
  readonly type: 'hint' | 'message' | 'lesson';
  /** The teacher's text, or the ID of the lesson that the class continues with. */
  readonly text: string;
  /** The title of that lesson. */
  readonly title?: string | undefined;
}

/** A learner's sign-in. */
export interface Membership extends SignIn {
  readonly id: string;
  readonly token: string;
  readonly name: string;
  /** The number of the teacher's last action that the page has received. */
  readonly heard: number;
  /** The notes that the learner has not closed. */
  readonly notes?: readonly TeacherMessage[];
  readonly hand?: boolean;
  /** The learner gets back in through an LMS, and needs no link. */
  readonly isInLms?: boolean;
  /** The profile that holds the learner's work. By default it's the browser owner's, as for a teacher's own lab. */
  readonly profile?: string;
}

/** The sign-in of a teacher or an assistant. */
export interface OwnClass extends SignIn {
  readonly key: string;
  /** Milliseconds since 1970. */
  readonly started: number;
  /** The key to try once the server refuses `key`. */
  readonly spareKey?: string | undefined;
  /** Stands for whoever has launched it from an LMS. A link doesn't say whose it is. */
  readonly person?: string | undefined;
}

/** One person's. Only a teacher with a lab of their own has both boards and a membership. */
interface ClassVisit extends Visit {
  readonly name?: string;
  readonly member?: Membership | undefined;
  /** The one that was stored last comes first. */
  readonly boards?: readonly OwnClass[];
}

/** Earlier releases stored a single `board`. */
export function classVisit(): ClassVisit | undefined {
  const stored = currentVisit<ClassVisit & { readonly board?: OwnClass }>();
  if (!stored?.board) return stored;
  const { board, ...visit } = stored;
  return { ...visit, boards: [board] };
}
