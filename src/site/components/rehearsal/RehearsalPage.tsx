import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Locale } from '../../words/index.ts';
import { commonWords } from '../../words/sections.ts';
import { inBrowser } from '../in-browser.tsx';
import type { SiteLab } from '../lab/site-page.ts';
import { lazy } from '../lazy.tsx';
import { RehearsalForm } from './RehearsalForm.tsx';

const FreeLab = lazy(() => import('../lab/FreeLab.tsx'));

/** The page on which a stack file is rehearsed. */
function RehearsalPage({ locale, titles }: { locale: Locale; titles: Readonly<Record<string, string>> }): JSX.Element {
  const [lab, setLab] = useState<SiteLab>();
  if (lab) return <FreeLab lab={lab} t={commonWords[locale]} />;
  return (
    <div class="playground">
      <RehearsalForm
        {...{ locale, titles }}
        onStart={(_, { script, until }) => {
          history.pushState(null, '', '#watch');
          addEventListener('popstate', () => location.reload());
          setLab({ locale, name: `rehearsal ${until}`, header: script.header, start: { ...script, now: until } });
        }}
      />
    </div>
  );
}

export default inBrowser(RehearsalPage);
