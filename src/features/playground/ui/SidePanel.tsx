import type { EngineChoice } from '../../../lab/index.ts';
import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { CourseLab } from '../../../lessons/model/course-lab.ts';
import { NamedLabs } from '../model/named-labs.ts';
import type { SavedLab } from '../../../client/storage/saved-lab.ts';
import { fileKind } from '../model/file-kind.ts';
import { inCourse } from '../model/new-lab.ts';
import type { SampleAppName } from '../model/sample-apps.ts';
import type { AddressProblem, PlaygroundLab } from '../model/playground-address.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { sharingWords } from '../../../ui/words/sections/sharing.ts';
import { playgroundWords } from '../words/index.ts';
import { handOverStack } from '../../../ui/storage/handed-over-stack.ts';
import { useLab } from '../../../ui/lab/context.tsx';
import { lazy } from '../../../ui/controls/lazy.tsx';
import { AboutLab } from './AboutLab.tsx';
import { asksForImport, openNewLab, openShared } from './address.ts';
import { OpenFile } from './FileField.tsx';
import { HostsSection } from './HostsSection.tsx';
import { ImagesSection } from './ImagesSection.tsx';
import { labTitle } from './lab-title.ts';
import { NewLabForm } from './NewLabForm.tsx';
import { SavedLabs } from './SavedLabs.tsx';
import { StartingPoints } from './StartingPoints.tsx';
import { importErrorWords } from '../../../ui/words/sections/import-error.ts';
import * as formsCss from '../../../ui/controls/forms.module.css';
import * as workCss from '../../../ui/lab/work.module.css';
import * as css from './workbench.module.css';

const ImportDialog = lazy(() => import('./ImportDialog.tsx'));
const ImportedSwarm = lazy(() => import('./ImportedSwarm.tsx'));

interface Props {
  current: PlaygroundLab;
  app: SampleAppName | undefined;
  problem: AddressProblem | undefined;
  courseLab: CourseLab | undefined;
  offersImport: boolean;
  rehearsalPage: string | undefined;
}

/** Everything around the running lab: what it is, the other labs, its hosts and images, and ways to start a new one. */
export function SidePanel({ current, app, problem, courseLab, offersImport, rehearsalPage }: Props): JSX.Element {
  const { store, locale, t } = useLab();
  const w = playgroundWords[locale];
  const [labs] = useState(() => new NamedLabs(store));
  const [error, setError] = useState(problem ? problemInWords(problem, locale) : '');
  /** The text with which the dialog that imports a swarm starts, while it's open. */
  const [imported, setImported] = useState(() => (asksForImport() ? '' : undefined));
  const title = labTitle(current, locale);
  const onClose = (): void => setImported(undefined);
  const onStart = (name: string, start: SavedLab, engine?: EngineChoice): void =>
    void openNewLab(labs, name, inCourse(start, courseLab, engine)).catch(() => {
      onClose();
      setError(w.cannotStore);
    });
  const openFile = (text: string, fileName?: string): void => {
    const kind = fileKind(text);
    if (kind === 'swarm') return setImported(text);
    if (kind === 'stack') {
      if (rehearsalPage === undefined) return setError(w.useEditor);
      handOverStack({ fileName, stack: text });
      return location.assign(rehearsalPage);
    }
    // The file of a shared lab contains its link.
    const fragment = text.replace(/^[^#]*#/, '').replaceAll(/\s+/g, '');
    if (/^(\d[\w-]+|stack=.*)$/.test(fragment)) openShared(fragment);
    else setError(w.unknownFile);
  };
  return (
    <main>
      {title !== undefined && (
        <a class={css.breadcrumb} href={location.pathname}>
          {w.title}
        </a>
      )}
      <h1 id="_top">{title ?? w.title}</h1>
      {error !== '' && (
        <p class={formsCss.mistake} role="alert">
          {error}
        </p>
      )}
      <div class={workCss.body} id="text" tabIndex={-1}>
        {title === undefined && <p class="mute">{w.intro}</p>}
        {title !== undefined && <AboutLab {...{ current, app, labs }} onError={setError} />}
        {current.header.twin && <ImportedSwarm twin={current.header.twin} t={t} />}
        <StartingPoints current={current.name} courseLab={courseLab}>
          {title === undefined && <AboutLab {...{ current, app, labs }} onError={setError} />}
        </StartingPoints>
        <HostsSection />
        <ImagesSection />
        {/* This list appears with the first work in a lab, so it comes after the buttons that would otherwise move. */}
        <SavedLabs labs={labs} current={current.name} courseLab={courseLab} />
        <NewLabForm engine={courseLab?.start.engine ?? 28} locale={locale} onStart={onStart} />
      </div>
      <footer class={workCss.foot}>
        {offersImport && (
          <button type="button" class="btn s" onClick={() => setImported('')}>
            {w.importButton}
          </button>
        )}
        {rehearsalPage !== undefined && (
          <a class="btn s" href={rehearsalPage}>
            {w.stackButton}
          </a>
        )}
        <OpenFile
          label={w.openFile}
          onText={openFile}
          onUnreadable={() => setError(importErrorWords[locale].encoding)}
        />
      </footer>
      {imported !== undefined && (
        <ImportDialog {...{ locale, t, rehearsalPage, onStart, onClose }} initialText={imported} />
      )}
    </main>
  );
}

function problemInWords(problem: AddressProblem, locale: Locale): string {
  const w = playgroundWords[locale];
  if ('missing' in problem) return fill(w.missing, { name: problem.missing });
  return (problem.link === 'stack' ? w.stackLinkFaults : sharingWords[locale].faults)[problem.fault];
}
