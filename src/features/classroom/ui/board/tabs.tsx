import type { ComponentType, JSX } from 'preact';
import { isLmsKey } from '../../model/access.ts';
import { classWords, ltiWords } from '../../words/index.ts';
import { ExamTab } from '../exam/ExamTab.tsx';
import { MarksTab } from '../marks/MarksTab.tsx';
import { People } from '../people/People.tsx';
import { ExportClass } from '../term/ExportClass.tsx';
import { TermSettings } from '../term/TermSettings.tsx';
import { AssistantAccess, TeacherAccess } from './settings/AccessSettings.tsx';
import { EndClass } from './settings/EndClass.tsx';
import { Joining } from './settings/Joining.tsx';
import { LiveTab } from './LiveTab.tsx';
import { PlanTab } from './PlanTab.tsx';
import { RemovedLearners } from './settings/RemovedLearners.tsx';
import type { TabId, TabProps } from './tab-props.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';

/** The tabs of a live board. Their IDs appear in its address. */
export const boardTabs: readonly {
  id: TabId;
  Panel: ComponentType<TabProps>;
  needsShifts?: boolean;
  takesFiles?: boolean;
  isForAssistants?: boolean;
}[] = [
  { id: 'live', Panel: LiveTab, isForAssistants: true },
  { id: 'plan', Panel: PlanTab },
  { id: 'exam', Panel: ExamTab, needsShifts: true, takesFiles: true },
  { id: 'marks', Panel: MarksTab, takesFiles: true },
  { id: 'people', Panel: PeopleTab, takesFiles: true },
  { id: 'settings', Panel: SettingsTab },
];

function PeopleTab({ locale, board }: TabProps): JSX.Element {
  const w = classWords[locale];
  const isInLms = isLmsKey(board.teacher.key);
  return (
    <>
      {isInLms && <p>{ltiWords[locale].board.people}</p>}
      <People {...{ locale, board }} />
      <RemovedLearners {...{ w, board }} latest={undefined} />
      {!isInLms && <Joining {...{ w, board }} />}
    </>
  );
}

function SettingsTab(props: TabProps): JSX.Element {
  const { locale, board } = props;
  return (
    <>
      <TermSettings {...{ locale, board }} />
      {isLmsKey(board.teacher.key) ? (
        <section class={formsCss.fields}>
          <h2>{ltiWords[locale].board.title}</h2>
          <p>{ltiWords[locale].board.access}</p>
        </section>
      ) : (
        <>
          <TeacherAccess {...{ locale, board }} />
          <AssistantAccess key={board.teacher.key} {...{ locale, board }} />
        </>
      )}
      <ExportClass {...props} />
      <section class={formsCss.fields}>
        <h2>{classWords[locale].endOrDelete}</h2>
        <EndClass {...props} />
      </section>
    </>
  );
}
