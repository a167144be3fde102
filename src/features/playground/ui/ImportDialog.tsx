import { useMemo, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { SavedLab } from '../../../client/storage/saved-lab.ts';
import { TwinError, saveTwinLine, twinOf, type TwinFault, type TwinLab } from '../../../twin/index.ts';
import { fileKind } from '../model/file-kind.ts';
import { fill, type Locale, type Messages } from '../../../ui/words/index.ts';
import { playgroundWords } from '../words/index.ts';
import { CodeToCopy } from '../../../ui/sharing/CodeToCopy.tsx';
import { Dialog } from '../../../ui/controls/Dialog.tsx';
import { FileField, OpenFile } from './FileField.tsx';
import { RehearseLink } from './RehearseLink.tsx';
import { importErrorWords } from '../../../ui/words/sections/import-error.ts';
import * as formsCss from '../../../ui/controls/forms.module.css';
import * as css from './workbench.module.css';

/** How long the imported swarm has run when it's first shown, in microseconds. By then most tasks have started. */
const startTime = 30_000_000;

interface Props {
  locale: Locale;
  t: Messages;
  initialText: string;
  rehearsalPage: string | undefined;
  onStart: (name: string, start: SavedLab) => void;
  onClose: () => void;
}

/** Makes a lab from the user's own swarm. The file's text stays in this component: only the lab's header is stored. */
export default function ImportDialog(props: Props): JSX.Element {
  const { locale, t, initialText, rehearsalPage, onStart, onClose } = props;
  const w = playgroundWords[locale];
  const [keepConfigs, setKeepConfigs] = useState(false);
  const [text, setText] = useState(initialText);
  const [isUnreadable, setUnreadable] = useState(false);
  const result = useMemo(() => read(text, keepConfigs), [text, keepConfigs]);
  const twin = typeof result === 'object' && !isUnreadable ? result : undefined;
  const fault = isUnreadable ? 'encoding' : typeof result === 'string' ? result : undefined;
  const fileEvents = {
    onText: (next: string): void => {
      setText(next);
      setUnreadable(false);
    },
    onUnreadable: () => setUnreadable(true),
  };
  return (
    <Dialog locale={locale} title={w.importTitle} onClose={onClose}>
      <div class={formsCss.fields}>
        <p>{w.importIntro}</p>
        <CodeToCopy label={w.importCommand} code={saveTwinLine} t={t} />
        <div class={`${formsCss.field} ${css.dropZone}`}>
          <FileField label={w.importField} text={text} rows={4} {...fileEvents} />
          <OpenFile label={w.chooseFile} {...fileEvents} />
        </div>
        <div role="status">
          {fault === 'stack' ? (
            <div class="row">
              <p class="grow">{w.isStackFile}</p>
              <RehearseLink page={rehearsalPage} file={text} label={w.rehearseIt} />
            </div>
          ) : (
            fault && <p class={formsCss.mistake}>{importErrorWords[locale][fault]}</p>
          )}
          {twin && <Summary twin={twin} locale={locale} />}
        </div>
        <label class={formsCss.tick}>
          <input
            type="checkbox"
            checked={keepConfigs}
            onChange={(event) => setKeepConfigs(event.currentTarget.checked)}
          />
          {w.keepConfigs}
        </label>
        <small>{w.importPrivacy}</small>
        <button
          type="button"
          class="btn primary"
          aria-disabled={!twin}
          onClick={() =>
            twin && onStart(w.importedName, { header: twin.header, lines: [], now: twin.header.start + startTime })
          }
        >
          {w.startImport}
        </button>
      </div>
    </Dialog>
  );
}

/** The imported swarm, or the reason why the text doesn't describe one; undefined for an empty text. */
function read(text: string, keepConfigs: boolean): TwinLab | TwinFault | 'stack' | undefined {
  if (text.trim() === '') return undefined;
  try {
    return twinOf(text, { keepConfigs });
  } catch (error) {
    if (!(error instanceof TwinError)) throw error;
    return fileKind(text) === 'stack' ? 'stack' : error.fault;
  }
}

function Summary({ twin, locale }: { twin: TwinLab; locale: Locale }): JSX.Element {
  const { header, differences } = twin;
  const w = playgroundWords[locale];
  const hosts = fill(w.hosts, { n: header.topology.hosts.length });
  return (
    <div class={formsCss.field}>
      <p>
        <b>{fill(w.found, { hosts, services: header.twin?.objects.services.length ?? 0 })}</b>
      </p>
      <ul class={css.bullets} aria-label={w.differences}>
        {differences.map((text) => (
          <li key={text.en}>{text[locale]}</li>
        ))}
      </ul>
    </div>
  );
}
