import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { CourseLab } from '../../../lessons/model/course-lab.ts';
import { browserStore } from '../../../ui/storage/browser-store.ts';
import { destinationOf, isLabFragment, type Destination } from '../model/playground-address.ts';
import type { Locale } from '../../../ui/words/index.ts';
import { commonWords } from '../../../ui/words/sections/common.ts';
import { playgroundWords } from '../words/index.ts';
import { keepInLanguageLink } from './address.ts';
import { labTitle } from './lab-title.ts';
import { LinkPreview } from './LinkPreview.tsx';
import { Workbench } from './Workbench.tsx';
import * as workCss from '../../../ui/lab/work.module.css';
import * as css from './workbench.module.css';

interface Props {
  locale: Locale;
  courseLab: CourseLab | undefined;
  keywords: string | undefined;
  offersImport: boolean;
  rehearsalPage: string | undefined;
  recorded: readonly string[];
}

/** The page for labs without a lesson. It opens the lab that the address names, or shows a link's content first. */
export default function Playground(props: Props): JSX.Element {
  const { locale, courseLab, keywords, offersImport, rehearsalPage, recorded } = props;
  const w = playgroundWords[locale];
  const [destination, setDestination] = useState<Destination>();
  useEffect(() => {
    void destinationOf(location, browserStore(), courseLab).then((found) => {
      const title = labTitle(found.lab, locale);
      if (title !== undefined) document.title = `${title} | ${document.title}`;
      setDestination(found);
    });
    keepInLanguageLink();
    // The visitor may open another link in the same tab.
    const onHashChange = ({ oldURL, newURL }: HashChangeEvent): void => {
      if ([oldURL, newURL].some((url) => isLabFragment(new URL(url).hash))) location.reload();
    };
    addEventListener('hashchange', onHashChange);
    return () => removeEventListener('hashchange', onHashChange);
  }, [locale, courseLab]);

  if (!destination)
    return (
      <div class={`${workCss.work} ${css.workbench} ${css.opening}`}>
        <main data-keywords={keywords}>
          <h1 id="_top">{w.title}</h1>
          <div class={workCss.body} id="text" tabIndex={-1}>
            <p class="mute">{w.intro}</p>
            <noscript>{w.noScript}</noscript>
          </div>
        </main>
        <section class={workCss.lab} aria-label={commonWords[locale].lab}>
          <div id="map" />
          <div id="screens" />
        </section>
      </div>
    );
  const { lab, preview, problem } = destination;
  if (preview) return <LinkPreview {...{ locale, lab }} content={preview} onOpen={() => setDestination({ lab })} />;
  return <Workbench {...{ locale, lab, problem, courseLab, offersImport, rehearsalPage, recorded }} />;
}
