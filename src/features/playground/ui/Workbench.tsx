import { useLayoutEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { CourseLab } from '../../../lessons/model/course-lab.ts';
import { fileKind } from '../model/file-kind.ts';
import { sampleAppIn } from '../model/sample-apps.ts';
import type { AddressProblem, PlaygroundLab } from '../model/playground-address.ts';
import type { Locale } from '../../../ui/words/index.ts';
import { playgroundWords } from '../words/index.ts';
import { LabContext } from '../../../ui/lab/context.tsx';
import { keepAboveKeyboard } from '../../../ui/lab/keyboard-room.ts';
import { LiveRegion } from '../../../ui/lab/accessibility/LiveRegion.tsx';
import { PhoneBar } from '../../../ui/lab/PhoneBar.tsx';
import { endStartWhenShown } from '../../../ui/lab/start/end-start.ts';
import { connectSitePage } from '../../../ui/lab/start/site-page.ts';
import { Splitter } from '../../../ui/controls/Splitter.tsx';
import { Tip } from '../../../ui/lab/terminal/notices/Tip.tsx';
import { TimeBar } from '../../../ui/lab/time/TimeBar.tsx';
import { ShareLab } from '../../../ui/sharing/ShareLab.tsx';
import { asksForImport } from './address.ts';
import { followOtherTabs } from './follow-other-tabs.ts';
import { openPlaygroundLab } from './open-lab.ts';
import { RehearseLink } from './RehearseLink.tsx';
import { SidePanel } from './SidePanel.tsx';
import { SuggestedCommands } from './SuggestedCommands.tsx';
import { displayName } from './lab-title.ts';
import { LabPanes } from '../../../ui/lab/LabPanes.tsx';
import { WhySlot } from '../../../ui/lab/why/WhySlot.tsx';
import * as terminalCss from '../../../ui/lab/terminal/terminal.module.css';
import * as workCss from '../../../ui/lab/work.module.css';
import * as css from './workbench.module.css';

interface Props {
  locale: Locale;
  lab: PlaygroundLab;
  problem: AddressProblem | undefined;
  courseLab: CourseLab | undefined;
  offersImport: boolean;
  rehearsalPage: string | undefined;
  /** The starting points that have a recording. */
  recorded: readonly string[];
}

/** A running lab in a lesson's layout, with the side panel in place of the text. */
export function Workbench(props: Props): JSX.Element {
  const { locale, lab, problem, courseLab, offersImport, rehearsalPage, recorded } = props;
  const isRecorded = lab.isBuiltIn === true && recorded.includes(lab.name!);
  const [page] = useState(() => openPlaygroundLab(lab, locale, isRecorded));
  const [newName, setNewName] = useState<string>();
  useLayoutEffect(() => followOtherTabs(page.lab, setNewName), [page]);
  const current = newName === undefined ? lab : { ...lab, name: newName };
  const { t } = page;
  const w = playgroundWords[locale];
  const app = sampleAppIn(lab.start?.lines ?? []);
  useLayoutEffect(() => {
    page.layout.showView(problem || asksForImport() ? 'text' : 'lab');
    connectSitePage(page);
    endStartWhenShown(page, document.querySelector<HTMLElement>(`.${terminalCss.screen}`)!, isRecorded);
    if (navigator.maxTouchPoints > 0) keepAboveKeyboard();
  }, [page, problem, isRecorded]);
  useLayoutEffect(() => {
    page.fileAction.value = ({ path, text }) =>
      fileKind(text) === 'stack' ? (
        <RehearseLink
          class="btn s"
          inNewTab
          page={rehearsalPage}
          file={text}
          fileName={path.replace(/.*\//, '')}
          label={w.rehearseFile}
        />
      ) : null;
  }, [page, rehearsalPage, w]);
  return (
    <LabContext.Provider value={page}>
      <div class={`${workCss.work} ${css.workbench}`}>
        <SidePanel current={current} {...{ app, problem, courseLab, offersImport, rehearsalPage }} />
        <section class={workCss.lab} aria-label={t.lab}>
          <Splitter
            label={w.resizePanel}
            property="--panel-w"
            orientation="vertical"
            min={240}
            max={480}
            initial={300}
          />
          <LabPanes
            t={t}
            notices={
              <>
                <Tip t={t} />
                <SuggestedCommands app={app} />
              </>
            }
          >
            <TimeBar t={t}>
              <ShareLab t={t} name={current.name === undefined ? lab.title : displayName(current.name, locale)} />
            </TimeBar>
          </LabPanes>
          <PhoneBar t={t} textLabel={w.panelTab} />
          <WhySlot t={t} />
          <LiveRegion />
        </section>
      </div>
    </LabContext.Provider>
  );
}
