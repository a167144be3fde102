/* Decides which causes a learner is ready for. The page gets a syllabus that was worked out when the site was built. */

/** Commands, options, programs and stack keys, each as a number, separated by spaces. Lists would triple the page's data. */
type Skills = string;

export interface Syllabus {
  /** By the lesson's ID. */
  readonly taught: Readonly<Record<string, Skills>>;
  /** By the cause's ID: for each application in which it differs, what each way to find and repair it needs. */
  readonly needed: Readonly<Record<string, readonly (readonly Skills[])[]>>;
}

const split = (skills: Skills = ''): string[] => skills.split(' ').filter(Boolean);

/** The IDs of the causes for which some lessons teach one whole way, whichever application it happens to. */
export function readyCauses({ taught, needed }: Syllabus, finished: readonly string[]): Set<string> {
  const known = new Set(finished.flatMap((lesson) => split(taught[lesson])));
  const isTaught = (way: Skills): boolean => split(way).every((skill) => known.has(skill));
  return new Set(Object.keys(needed).filter((cause) => needed[cause]!.every((ways) => ways.some(isTaught))));
}
