import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { LabHeader } from '../../../lab/index.ts';
import { starts, type StartName } from '../../../lessons/starts.ts';
import { fromText, SharingError, type SharedLab, type SharingFault } from '../../../sharing/index.ts';
import { readFragment } from '../../state/class/link.ts';
import { namedLabKey, NamedLabs } from '../../../client/storage/named-labs.ts';
import type { SavedLab } from '../../../client/storage/saved-lab.ts';
import { browserStore } from '../../state/browser-store.ts';
import type { SiteLab } from '../lab/site-page.ts';
import { textIn } from '../../state/text-in.ts';
import { fill, lookUp, type Locale } from '../../words/index.ts';
import { commonWords, playgroundWords, sharingWords } from '../../words/sections.ts';
import { inBrowser } from '../in-browser.tsx';
import { lazy } from '../lazy.tsx';
import { addressOf, keepInLanguageLink, labInAddress } from './address.ts';
import { asSaved, begin } from './begin.ts';
import { KeptLabs } from './KeptLabs.tsx';
import { NewLabForm } from './NewLabForm.tsx';
import { SharedLabBox } from './SharedLabBox.tsx';
import { TwinForm } from './TwinForm.tsx';

const FreeLab = lazy(() => import('../lab/FreeLab.tsx'));

/** The name under which a shared lab is saved: the last characters of its text contain a checksum of the whole. */
const nameOf = (text: string): string => `shared ${text.slice(-16)}`;

type Found = { readonly name: string; readonly lab: SharedLab } | undefined;

/**
 * The page of labs without a lesson. The address names the one that is open, so that a reload, Back and a bookmark lead to
 * it. A link or file with a lab is described first; it runs once the visitor agrees, or at once if they have worked in
 * it before.
 */
function Playground({ locale, header }: { locale: Locale; header: LabHeader }): JSX.Element {
  const w = playgroundWords[locale];
  const t = commonWords[locale];
  const [found, setFound] = useState<Found>();
  const [problem, setProblem] = useState('');
  const [running, setRunning] = useState<SiteLab>();
  const [store] = useState(browserStore);
  const [named] = useState(() => new NamedLabs(store));
  const heading = useRef<HTMLHeadingElement>(null);

  const run = (key: string, of: LabHeader, start?: SavedLab, name?: string): void => {
    setRunning({ locale, name: key, header: of, start });
    if (name !== undefined) entitle(nameInWords(name, locale));
  };
  const read = async (text: string): Promise<void> => {
    try {
      const lab = await fromText(text);
      const name = nameOf(text);
      if (await store.load(name).catch(() => undefined)) run(name, lab.script.header, asSaved(lab));
      else setFound({ name, lab });
    } catch (error) {
      const fault: SharingFault = error instanceof SharingError ? error.fault : 'damaged';
      setProblem(sharingWords[locale].faults[fault]);
    }
    heading.current?.focus();
  };
  const openOwn = async (name: string): Promise<void> => {
    const start = await named.startOf(name).catch(() => undefined);
    const known = Object.hasOwn(starts, name) ? starts[name as StartName] : undefined;
    if (start) run(namedLabKey(name), start.header, start, name);
    else if (known) run(namedLabKey(name), { ...header, seed: 'lab', topology: known }, undefined, name);
    else setProblem(fill(w.missing, { name }));
  };
  const start = (wanted: string, lab: SharedLab): void =>
    void begin(named, wanted, lab).then((stored) => {
      if (!stored) run(namedLabKey(wanted), lab.script.header, asSaved(lab), wanted);
    });
  useEffect(() => {
    const text = location.hash.slice(1);
    const link = readFragment(location.hash);
    const own = labInAddress();
    if (link) run(`class ${link.seed ?? ''}`, { ...header, seed: link.seed ?? 'class' });
    else if (text !== '') void read(text);
    else if (own !== undefined) void openOwn(own);
    keepInLanguageLink();
    // The visitor may open another link in the same tab.
    const reload = (): void => location.reload();
    addEventListener('hashchange', reload);
    return () => removeEventListener('hashchange', reload);
    // The address is read once, when the page opens.
    // eslint-disable-next-line react-hooks/exhaustive-deps
  }, []);

  if (running)
    return (
      <>
        <FreeLab lab={running} t={t} />
        <p class="onward">
          <a class="btn" href={location.pathname}>
            {w.all}
          </a>
        </p>
      </>
    );
  if (found)
    return (
      <SharedLabBox
        {...{ locale, heading }}
        lab={found.lab}
        onOpen={() => run(found.name, found.lab.script.header, asSaved(found.lab))}
      />
    );
  const s = sharingWords[locale];
  return (
    <div class="playground">
      {problem !== '' && <p role="alert">{problem}</p>}
      <div class="choices">
        {(Object.keys(s.starts) as (keyof typeof s.starts)[]).map((start) => (
          <button
            type="button"
            class="btn"
            key={start}
            onClick={() => location.assign(addressOf(start satisfies StartName))}
          >
            <b>{s.starts[start].title}</b>
            <span>{s.starts[start].about}</span>
          </button>
        ))}
      </div>
      <KeptLabs locale={locale} named={named} nameInWords={(name) => nameInWords(name, locale)} />
      <NewLabForm locale={locale} onStart={start} />
      <TwinForm locale={locale} onStart={start} />
      <label class="btn file">
        {s.openFile}
        <input
          type="file"
          class="vh"
          onChange={(event) => {
            const file = event.currentTarget.files?.[0];
            // The text of a file contains a link to the lab.
            if (file)
              void textIn(file).then(
                (text) => read(text.replace(/^[^#]*#/, '')),
                () => setProblem(s.faults.damaged),
              );
          }}
        />
      </label>
    </div>
  );
}

/** The page is named like the lab. */
function entitle(name: string): void {
  document.querySelector('h1')!.textContent = name;
  document.title = document.title.replace(/^[^|·–-]*(?=\s[|·–-])/, () => name);
}

/** The name of a lab: the ready-made ones are named by their hosts. */
function nameInWords(name: string, locale: Locale): string {
  return lookUp(sharingWords[locale].starts, name)?.title ?? name;
}

export default inBrowser(Playground);
