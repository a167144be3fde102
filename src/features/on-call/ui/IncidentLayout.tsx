import type { ComponentChildren, JSX } from 'preact';
import type { LabPage } from '../../../ui/lab/lab-page.ts';
import { incidentWords } from '../words/index.ts';
import { LabContext } from '../../../ui/lab/context.tsx';
import { LiveRegion } from '../../../ui/lab/LiveRegion.tsx';
import { PhoneBar } from '../../../ui/lab/PhoneBar.tsx';
import { Shortcuts } from '../../../ui/lab/Shortcuts.tsx';
import { Splitter } from '../../../ui/controls/Splitter.tsx';
import { PhoneInput } from '../../../ui/lab/terminal/PhoneInput.tsx';
import { TerminalFoot, Terminals } from '../../../ui/lab/terminal/Terminals.tsx';
import { Tip } from '../../../ui/lab/terminal/Tip.tsx';
import { UpperPanes } from '../../../ui/lab/UpperPanes.tsx';
import './incident.css';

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
  return (
    <LabContext.Provider value={page}>
      <div class="work incident">
        <main>{children}</main>
        <section class="lab" aria-label={t.lab}>
          <Splitter label={t.textAndLab} property="--text-w" orientation="vertical" min={360} max={640} initial={448} />
          {layout.phoneView.value !== 'text' && summary}
          <UpperPanes t={t} />
          <Splitter
            label={t.mapAndTerminal}
            property="--term-h"
            orientation="horizontal"
            min={180}
            max={720}
            initial={352}
          />
          <Terminals t={t}>
            <Tip t={t} />
            <TerminalFoot t={t} />
            <PhoneInput t={t} />
          </Terminals>
          {timeBar}
          <PhoneBar t={t} textLabel={incidentWords[locale].tab} />
          <Shortcuts t={t} />
        </section>
        {/* A phone hides the lab while it shows the panel, and announcements must be heard there too. */}
        <LiveRegion />
      </div>
    </LabContext.Provider>
  );
}
