import { useLayoutEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import { ShareLab } from '../sharing/ShareLab.tsx';
import { LabContext } from './context.tsx';
import { LiveRegion } from './LiveRegion.tsx';
import { Shortcuts } from './Shortcuts.tsx';
import { createSitePage, startSitePage, type SiteLab } from './site-page.ts';
import { PhoneInput } from './terminal/PhoneInput.tsx';
import { Terminals } from './terminal/Terminals.tsx';
import { Tip } from './terminal/Tip.tsx';
import { TimeBar } from './TimeBar.tsx';
import { UpperPanes } from './UpperPanes.tsx';

/** A lab without a lesson. */
export default function FreeLab({ lab, t }: { lab: SiteLab; t: Messages }): JSX.Element {
  const [page] = useState(() => createSitePage(lab));
  useLayoutEffect(() => startSitePage(page), [page]);
  return (
    <LabContext.Provider value={page}>
      <section class="lab" aria-label={t.lab}>
        <UpperPanes t={t} />
        <Terminals t={t}>
          <Tip t={t} />
          <PhoneInput t={t} />
        </Terminals>
        <TimeBar t={t}>
          <ShareLab t={t} />
        </TimeBar>
        <Shortcuts t={t} />
        <LiveRegion />
      </section>
    </LabContext.Provider>
  );
}
