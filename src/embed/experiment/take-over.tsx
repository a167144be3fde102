import { effect } from '@preact/signals';
import { render, type JSX } from 'preact';
import type { Micros } from '../../client/phase.ts';
import { isByLearner } from '../../client/script.ts';
import type { WhyQuestion } from '../../lab/why/types.ts';
import { Icon } from '../../ui/controls/icons.tsx';
import { createFramedPage } from '../../ui/embedded/framed-page.ts';
import { LiveRegion } from '../../ui/lab/accessibility/LiveRegion.tsx';
import { connectPage } from '../../ui/lab/connect-page.ts';
import { LabContext, useLab } from '../../ui/lab/context.tsx';
import type { LabPage } from '../../ui/lab/lab-page.ts';
import { LabPanes } from '../../ui/lab/LabPanes.tsx';
import { enterTerminal } from '../../ui/lab/terminal/enter.ts';
import { Tip } from '../../ui/lab/terminal/notices/Tip.tsx';
import { TimeBar } from '../../ui/lab/time/TimeBar.tsx';
import { WhySlot } from '../../ui/lab/why/WhySlot.tsx';
import { experimentWords } from '../../ui/words/sections/experiment.ts';
import { arrange } from '../lab/arrange.ts';
import { leaveWheel } from '../lab/mouse-wheel.ts';
import type { TakeOverOptions } from './experiment-page.ts';
import * as appCss from '../../ui/layout/app.module.css';
import * as figureCss from '../styles/figure.module.css';
import * as frameCss from '../../ui/embedded/frame.module.css';
import * as workCss from '../../ui/lab/work.module.css';

/** Replaces an experiment's figure with a live lab that has its cluster. */
export function takeOver({ lab, origin, question, onBack, ...options }: TakeOverOptions): void {
  const page = createFramedPage({ ...options, name: 'experiment', header: lab.header, start: lab, saved: undefined });
  page.timeline.origin = origin;
  const root = Object.assign(document.createElement('div'), {
    id: 'app',
    className: `${frameCss.frame} ${appCss.app}`,
  });
  document.body.replaceChildren(root);
  render(
    <LabContext.Provider value={page}>
      <TakenOver onBack={onBack} />
    </LabContext.Provider>,
    root,
  );
  arrange(page, 'split', 'none');
  leaveWheel();
  connectPage(page);
  if (question) page.lab.time.setPaused(true);
  void page.open({ isFirstVisit: true });
  if (question) answer(page, question, lab.now, onBack);
  else if (!matchMedia('(pointer: coarse)').matches) void page.lab.requests.arrived().then(() => enterTerminal());
}

/** The reader only came for the answer, unless they've begun to work in the lab. */
function answer({ why, lab }: LabPage, question: WhyQuestion, since: Micros, onBack: () => void): void {
  void why.ask(question);
  const stop = effect(() => {
    if (why.inquiry.value) return;
    stop();
    if (!lab.lines.some(({ at, input }) => at >= since && isByLearner({ input }))) onBack();
  });
}

function TakenOver({ onBack }: Pick<TakeOverOptions, 'onBack'>): JSX.Element {
  const { t, locale } = useLab();
  return (
    <>
      <div class={`${frameCss.frameTop} ${figureCss.takenOver}`}>
        <button type="button" class="btn s" onClick={onBack}>
          <Icon name="back" size={14} />
          {experimentWords[locale].back}
        </button>
        <span class="grow mute">{experimentWords[locale].notKept}</span>
      </div>
      <div class={workCss.work}>
        <section class={workCss.lab} aria-label={t.lab}>
          <LabPanes t={t} notices={<Tip t={t} />}>
            <TimeBar t={t} />
          </LabPanes>
          <WhySlot t={t} />
          <LiveRegion />
        </section>
      </div>
    </>
  );
}
