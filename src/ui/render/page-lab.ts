import { headerOf, type LabHeader } from '../../lab/index.ts';
import { headerFor, starts } from '../../lessons/model/starts.ts';
import type { Lesson } from '../../lessons/model/schema.ts';

/** The lab that a page names in its front matter. */
export interface PageLab {
  header: LabHeader;
  lesson: Lesson | undefined;
  /** Whether the lab starts with the page. */
  starts: boolean;
  /** Whether the page has a lesson's full-window layout although it has no lesson. */
  fillsWindow?: boolean;
  /** The command that the first host runs before the visitor can type. */
  setup?: string;
}

/** Six tasks, two on each host. */
const frontService = 'docker service create --name web --replicas 6 -p 80:80 nginx:1.25';

/**
 * The lab of a page without a lesson: three hosts that form a swarm. `home` starts with the page. `own` and
 * `playground` are only proposals: the page's own script decides which lab to start.
 */
export function pageLab(name: 'home' | 'own' | 'playground' | undefined): PageLab | undefined {
  if (name === undefined) return undefined;
  const lab = { header: headerOf(starts.S3, 'home'), lesson: undefined };
  if (name === 'playground') return { ...lab, starts: false, fillsWindow: true };
  return name === 'home' ? { ...lab, starts: true, setup: frontService } : { ...lab, starts: false };
}

/** The lab of a lesson's page. */
export function lessonLab(lesson: Lesson): PageLab {
  return { header: headerFor(lesson), lesson, starts: true };
}
