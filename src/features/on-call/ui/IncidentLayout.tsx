import type { ComponentChildren, JSX } from 'preact';
import type { LabPage } from '../../../ui/lab/lab-page.ts';
import { incidentWords } from '../words/index.ts';
import { LabContext } from '../../../ui/lab/context.tsx';
import { LiveRegion } from '../../../ui/lab/accessibility/LiveRegion.tsx';
import { PhoneBar } from '../../../ui/lab/PhoneBar.tsx';
import { Tip } from '../../../ui/lab/terminal/notices/Tip.tsx';
import { LabPanes, TextSplitter } from '../../../ui/lab/LabPanes.tsx';
import { WhySlot } from '../../../ui/lab/why/WhySlot.tsx';
import * as css from './incident.module.css';
import * as workCss from '../../../ui/lab/work.module.css';

interface Props {
  page: LabPage;
  /** Stands above the terminal and the map on a phone, where the panel is hidden. */
  summary: ComponentChildren;
  timeBar: ComponentChildren;
  /** The panel beside the lab. */
  children: ComponentChildren;
}

/** A lesson's layout, with an incident's panel in place of the text. */
export function IncidentLayout({ page, summary, timeBar, children }: Props): JSX.Element {
  const { t, locale, layout } = page;
  const isMapClosed = layout.mapCover.value && layout.upperView.value === 'map';
  return (
    <LabContext.Provider value={page}>
      <div class={`${workCss.work} ${css.incident}`}>
        <main>{children}</main>
        <section class={isMapClosed ? `${workCss.lab} ${css.withoutMap}` : workCss.lab} aria-label={t.lab}>
          <TextSplitter t={t} />
          {layout.phoneView.value !== 'text' && summary}
          <LabPanes t={t} notices={<Tip t={t} />}>
            {timeBar}
          </LabPanes>
          <PhoneBar t={t} textLabel={incidentWords[locale].tab} />
          <WhySlot t={t} />
        </section>
        {/* A phone hides the lab while it shows the panel, and announcements must be heard there too. */}
        <LiveRegion />
      </div>
    </LabContext.Provider>
  );
}
