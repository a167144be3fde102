import { render, type JSX } from 'preact';
import { Icon } from '../../ui/controls/icons.tsx';
import { createFramedPage } from '../../ui/embedded/framed-page.ts';
import { LiveRegion } from '../../ui/lab/accessibility/LiveRegion.tsx';
import { connectPage } from '../../ui/lab/connect-page.ts';
import { LabContext, useLab } from '../../ui/lab/context.tsx';
import { LabPanes } from '../../ui/lab/LabPanes.tsx';
import { PhoneBar } from '../../ui/lab/PhoneBar.tsx';
import { enterTerminal } from '../../ui/lab/terminal/enter.ts';
import { Tip } from '../../ui/lab/terminal/notices/Tip.tsx';
import { TimeBar } from '../../ui/lab/time/TimeBar.tsx';
import { WhySlot } from '../../ui/lab/why/WhySlot.tsx';
import { experimentWords } from '../../ui/words/sections.ts';
import { arrange } from '../lab/arrange.ts';
import { leaveWheel } from '../lab/mouse-wheel.ts';
import type { TakeOverOptions } from './experiment-page.ts';

/** Replaces an experiment's figure with a live lab that has its cluster. */
export function takeOver({ lab, question, title, onBack, ...options }: TakeOverOptions): void {
  const page = createFramedPage({ ...options, name: 'experiment', header: lab.header, start: lab, saved: undefined });
  const root = Object.assign(document.createElement('div'), { id: 'app', className: 'frame app' });
  document.body.replaceChildren(root);
  render(
    <LabContext.Provider value={page}>
      <TakenOver {...{ title, onBack }} />
    </LabContext.Provider>,
    root,
  );
  arrange(page, 'split', 'none');
  leaveWheel();
  connectPage(page);
  if (question) page.lab.time.setPaused(true);
  else if (!matchMedia('(min-width: 640px) and (min-height: 570px)').matches) page.layout.showView('terminal');
  void page.open({ isFirstVisit: true });
  if (question) void page.why.ask(question);
  else if (!matchMedia('(pointer: coarse)').matches) void page.lab.arrived().then(() => enterTerminal());
}

function TakenOver({ title, onBack }: Pick<TakeOverOptions, 'title' | 'onBack'>): JSX.Element {
  const { t, locale } = useLab();
  return (
    <>
      <div class="frame-top">
        <button type="button" class="btn s" onClick={onBack}>
          <Icon name="back" size={14} />
          {experimentWords[locale].back}
        </button>
        <span class="clip grow mute">{title}</span>
      </div>
      <div class="work">
        <section class="lab" aria-label={t.lab}>
          <LabPanes t={t} notices={<Tip t={t} />}>
            <TimeBar t={t} />
          </LabPanes>
          <PhoneBar t={t} />
          <WhySlot t={t} />
          <LiveRegion />
        </section>
      </div>
    </>
  );
}
