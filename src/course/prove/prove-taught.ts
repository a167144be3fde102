import type { Lesson } from '../../lessons/model/schema.ts';
import { startOf } from '../../lessons/model/starts.ts';
import type { Folder } from '../files/folder.ts';
import type { Course } from '../index.ts';
import { Mistakes, type Mistake } from '../mistakes.ts';
import { reopenLab } from '../read/lab-yaml.ts';
import type { Gap } from '../taught/gaps.ts';

function messageOf({ step, skills, isOnlyOnCore }: Gap): string {
  const list = new Intl.ListFormat('en', { type: 'disjunction' }).format(skills.map((name) => `\`${name}\``));
  const [them, where] = [skills.length > 1 ? 'them' : 'it', isOnlyOnCore ? ' of the core route' : ''];
  return step === undefined
    ? `No lesson${where} up to this one teaches ${list}, which the challenge needs. Use ${them} in a command or listing there, or offer the challenge later.`
    : `No earlier step${where} teaches ${list}, which this step needs. Use ${them} in a command or listing before, or name ${them} in this step.`;
}

/** Whether all that comes before a lesson or challenge was read. While one folder is proved, a broken lesson is left out. */
function hasAllBefore({ id }: Lesson, { parts, lessons, challenges }: Course): boolean {
  const listed = parts.flatMap((part) => part.lessons);
  const last = challenges.find((each) => each.id === id)?.after ?? id;
  return listed.slice(0, listed.indexOf(last) + 1).every((each, i) => lessons[i]?.id === each);
}

/** The gaps of one lesson or challenge, each at its place in the lab's file. */
export function untaughtIn(lesson: Lesson, folder: Folder, gaps: readonly Gap[], course: Course): Mistake[] {
  const found = new Mistakes();
  for (const gap of gaps.filter(({ id }) => id === lesson.id && hasAllBefore(lesson, course))) {
    const path = gap.step === undefined ? ['after'] : ['steps', gap.step, ...(gap.fault ? ['faults', gap.fault] : [])];
    reopenLab(folder, found, startOf(lesson.start)).report(path, messageOf(gap));
  }
  return found.all;
}
