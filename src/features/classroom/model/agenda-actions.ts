import { isForLearners, type AgendaItem } from '../../plans/model/agenda.ts';
import type { TeacherAction } from './protocol.ts';

/** What a teacher sends to take the class to an item, which also starts its clock. */
export function actionsToReach(items: readonly AgendaItem[], at: number): TeacherAction[] {
  const item = items[at];
  const agenda: TeacherAction = { type: 'agenda', items, at };
  return item && isForLearners(item) ? [agenda, { type: 'lesson', lesson: item.folder, title: item.title }] : [agenda];
}
