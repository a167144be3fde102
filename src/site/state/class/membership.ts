import { inCourse } from '../course-storage.ts';

/* The class that this browser takes part in. */

/** A message to the learner, which is shown until they close it. */
export interface TeacherMessage {
  readonly n: number;
  readonly type: 'hint' | 'message' | 'lesson';
  /** The teacher's text, or the ID of the lesson that the class continues with. */
  readonly text: string;
  /** The title of that lesson. */
  readonly title?: string | undefined;
}

export interface Membership {
  readonly code: string;
  readonly id: string;
  readonly token: string;
  readonly name: string;
  /** The number of the teacher's last action that the page has received. */
  readonly heard: number;
  /** The notes that the learner has not closed. */
  readonly notes?: readonly TeacherMessage[];
  readonly hand?: boolean;
}

/** Where the present membership is stored, and the last one that the learner has left. */
const [key, leftKey] = ['swarmbox:class', 'swarmbox:class-left'];

export function membership(from = key): Membership | undefined {
  try {
    return (JSON.parse(localStorage.getItem(inCourse(from)) ?? 'null') as Membership | null) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Stores the membership. Without storage it lasts as long as the page. */
export function remember(member: Membership): void {
  try {
    localStorage.setItem(inCourse(key), JSON.stringify(member));
  } catch {
    // Without storage, the learner has to join again after a reload.
  }
}

/** The learner leaves the class. They can join it again as the same person. */
export function leave(): void {
  try {
    localStorage.setItem(inCourse(leftKey), localStorage.getItem(inCourse(key)) ?? 'null');
  } catch {
    // Without storage, they join as somebody else.
  }
  forget();
}

/** This browser's membership of a class, if the learner wants to join it under that name. */
export function knownIn(code: string, name: string): Membership | undefined {
  const known = [membership(), membership(leftKey)];
  return known.find((member) => member?.code === code && (name === '' || member.name === name));
}

export function forget(): void {
  try {
    localStorage.removeItem(inCourse(key));
  } catch {
    // Without storage, there is nothing to remove.
  }
}

/**
 * The first folder of the site, which contains the class server's folder. The top bar links to the folder of the
 * language.
 */
export const siteRoot = (): URL => new URL('../', document.querySelector<HTMLAnchorElement>('a.brand')!.href);

/** The whole address of a page in the language of this one: `nodes/`. */
export const pageAddress = (path: string): string =>
  new URL(`${document.documentElement.lang}/${path}`, siteRoot()).href;
