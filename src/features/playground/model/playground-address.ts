import type { LabStore } from '../../../client/storage/lab-store.ts';
import { namedLabKey, NamedLabs } from './named-labs.ts';
import type { SavedLab } from '../../../client/storage/saved-lab.ts';
import type { Input, LabHeader } from '../../../lab/index.ts';
import { fileWrites, hostNames, type CourseLab } from '../../../lessons/model/course-lab.ts';
import { headerFor, starts, type StartName } from '../../../lessons/model/starts.ts';
import {
  fromText,
  SharingError,
  stackIn,
  type LinkedStack,
  type SharedLab,
  type SharedTest,
  type SharingFault,
} from '../../../sharing/index.ts';
import {
  courseFiles,
  courseLabName,
  exampleOf,
  isStartingPoint,
  labWith,
  stackLab,
  startingPoints,
  inCourse,
} from './new-lab.ts';
import { readFragment } from '../../../ui/lab/start/class-link.ts';

/* The playground's address names the lab that is open, so that a reload, Back and a bookmark all lead to it. */

export interface PlaygroundLab {
  /** The key under which the work in it is saved. */
  readonly key: string;
  readonly header: LabHeader;
  /** Absent for a class link, whose lab is set up from the link's files. */
  readonly start?: SavedLab;
  /** For a class link: the course's files. */
  readonly setup?: readonly Input[];
  /** Its name among the user's labs. Labs from links have none until the user saves them. */
  readonly name?: string;
  /** Whether it has the start that Swarmbox gives this name, rather than one of the user's. */
  readonly isBuiltIn?: boolean;
  /** Whether storage was found to have no work in it. */
  readonly isFirstVisit?: boolean;
  /** The name that its link gave it. */
  readonly title?: string | undefined;
  /** The results that its link came with. */
  readonly test?: SharedTest | undefined;
  /** The stack that its link deployed. */
  readonly stack?: string;
}

/** What a link contains. The visitor sees it before anything runs. */
export type LinkContent = { readonly shared: SharedLab } | { readonly stack: LinkedStack };

/** Why the example is open instead of the lab that the address asks for. */
export type AddressProblem =
  | { readonly link: 'lab' | 'stack'; readonly fault: SharingFault }
  | { readonly missing: string };

export interface Destination {
  readonly lab: PlaygroundLab;
  /** Absent if the lab can start right away. */
  readonly preview?: LinkContent;
  readonly problem?: AddressProblem;
}

/** The longest name of a lab. */
export const maxNameLength = 100;
/** The targets of the page's skip links. */
const anchors = /^#?(|_top|text|screens|map)$/;

/** Whether a fragment is meant to name a lab, rather than a place on the page. */
export const isLabFragment = (hash: string): boolean => !anchors.test(hash);

/** The start of a starting point, or of a lab with the hosts of a lesson (`M2`); undefined for any other name. */
export function builtInStart(name: string, course?: CourseLab): SavedLab | undefined {
  const start = startNamed(name, course);
  return start && inCourse(start, course);
}

function startNamed(name: string, course: CourseLab | undefined): SavedLab | undefined {
  if (!isStartingPoint(name)) return Object.hasOwn(starts, name) ? labWith(starts[name as StartName]) : undefined;
  if (name !== courseLabName) return startingPoints[name]();
  return course?.isStartingPoint ? labWith(course.start, courseFiles(course), 1) : undefined;
}

/** Finds the lab that an address leads to. Works without storage too. */
export async function destinationOf(
  { search, hash }: Pick<Location, 'search' | 'hash'>,
  store: LabStore,
  course?: CourseLab,
): Promise<Destination> {
  const example = exampleOf(course);
  const named = async (name: string): Promise<PlaygroundLab | undefined> => {
    const builtIn = builtInStart(name, course);
    const key = namedLabKey(name);
    const [start, saved] = await Promise.all([
      new NamedLabs(store).startOf(name, builtIn).catch(() => builtIn),
      store.load(key).catch(() => undefined),
    ]);
    return start && { key, header: start.header, start, name, isBuiltIn: start === builtIn, isFirstVisit: !saved };
  };
  const fallBack = async (problem: AddressProblem): Promise<Destination> => ({ lab: (await named(example))!, problem });

  const classLink = readFragment(hash);
  if (classLink) {
    const header = headerFor({ id: 'class', start: 'S3', ...course }, classLink.seed);
    const setup = fileWrites(course?.files ?? [], hostNames(header.topology));
    return { lab: { key: `class ${classLink.seed ?? ''}`, header, setup } };
  }
  if (isLabFragment(hash)) {
    try {
      const { lab, preview } = await readLink(hash, course);
      // Someone who has opened the link before has already agreed to run it.
      return (await store.load(lab.key).catch(() => undefined)) ? { lab } : { lab, preview };
    } catch (error) {
      if (!(error instanceof SharingError)) throw error;
      return fallBack({ link: hash.startsWith('#stack=') ? 'stack' : 'lab', fault: error.fault });
    }
  }
  const name = new URLSearchParams(search).get('lab') ?? example;
  const lab = await named(name);
  return lab ? { lab } : fallBack({ missing: name });
}

/** The keys contain the last characters of the compressed data, which are a checksum of all of it. */
async function readLink(
  hash: string,
  course: CourseLab | undefined,
): Promise<{ lab: PlaygroundLab; preview: LinkContent }> {
  const stack = await stackIn(hash);
  if (stack) {
    // A link that names no engine has to keep its result.
    const start = inCourse(stackLab(stack), course, stack.engine ?? 28);
    const key = `stack ${stack.name} ${hash.split('&')[0]!.slice(-16)}${stack.engine === 29 ? ' 29' : ''}`;
    return { lab: { key, header: start.header, start, title: stack.name, stack: stack.name }, preview: { stack } };
  }
  const shared = await fromText(hash.slice(1));
  const start = { ...shared.script, now: shared.until };
  const title = shared.name?.trim().slice(0, maxNameLength) || undefined;
  return {
    lab: { key: `shared ${hash.slice(1).slice(-16)}`, header: start.header, start, title, test: shared.test },
    preview: { shared },
  };
}
