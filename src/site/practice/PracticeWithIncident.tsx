import type { JSX } from 'preact';
import { formatIncidentId } from '../../features/on-call/model/id.ts';
import {
  browserHistory,
  learnersCauses,
  pickIncident,
  type CourseLessons,
} from '../../features/on-call/ui/state/next-incident.ts';
import { calendarDay } from '../../features/on-call/ui/state/on-call-history.ts';
import Practice, { type PracticeProps } from '../../features/review/ui/Practice.tsx';
import type { Incident } from '../../features/review/ui/Today.tsx';

/** Practice, with an easy incident that the learner is ready for. One that they have begun today keeps its place. */
export default function PracticeWithIncident({
  lessons,
  ...props
}: PracticeProps & { lessons: CourseLessons }): JSX.Element {
  const findIncident = async (): Promise<Incident | undefined> => {
    const ready = learnersCauses(lessons);
    const fresh = ready && (await pickIncident('easy', ready));
    if (!fresh) return undefined;
    const { results = [], unfinished = [] } = browserHistory().read() ?? {};
    const isToday = ({ at }: { at: number }): boolean => calendarDay(new Date(at)) === calendarDay(new Date());
    const id = unfinished.find(isToday)?.id ?? fresh;
    return { href: `${props.siteRoot}on-call/#incident=${formatIncidentId(id)}`, isDone: results.some(isToday) };
  };
  return <Practice {...props} findIncident={findIncident} />;
}
