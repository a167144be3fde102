import { inCourse } from '../course-storage.ts';

/* The classes whose boards this browser has opened, with their keys. */

/** Who acts as the teacher of a class: its code, and the key that the class server gave out with it. */
export interface Teacher {
  readonly code: string;
  readonly key: string;
}

export interface OwnClass extends Teacher {
  /** Milliseconds since 1970. */
  readonly started: number;
}

const place = 'swarmbox:classes';

export function ownClasses(): readonly OwnClass[] {
  try {
    return (JSON.parse(localStorage.getItem(inCourse(place)) ?? '[]') as OwnClass[] | null) ?? [];
  } catch {
    return [];
  }
}

/** Whether the browser has stored them. */
function store(classes: readonly OwnClass[]): boolean {
  try {
    localStorage.setItem(inCourse(place), JSON.stringify(classes));
    return true;
  } catch {
    return false;
  }
}

/** Returns false where the browser does not store it. */
const keepClass = ({ code, key }: Teacher): boolean =>
  ownClasses().some((own) => own.code === code && own.key === key) ||
  store([{ code, key, started: Date.now() }, ...ownClasses().filter((own) => own.code !== code)]);

export const dropClass = (code: string): boolean => store(ownClasses().filter((own) => own.code !== code));

/** The fragment of the board's address. */
export const boardFragment = ({ code, key }: Teacher): string => `#${code}.${key}`;

/** The class that the board's address names. Where the key is missing, this browser may know it. */
export function classFromAddress(): Teacher | undefined {
  const [code = '', key = ''] = location.hash.slice(1).split('.');
  if (key === '') return ownClasses().find((own) => own.code === code);
  const teacher = { code, key };
  keepClass(teacher);
  return teacher;
}

/** Takes the key out of the address bar while the board is projected. It stays there where the browser stores nothing. */
export function hideKey(teacher: Teacher, isHidden: boolean): void {
  const hash = isHidden && keepClass(teacher) ? `#${teacher.code}` : boardFragment(teacher);
  history.replaceState(history.state, '', hash);
}
