import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { SharedLab } from '../../../sharing/index.ts';
import { TwinError, twinLine, twinOf, type TwinFault, type TwinLab } from '../../../twin/index.ts';
import { fill, type Locale } from '../../words/index.ts';
import { playgroundWords } from '../../words/sections.ts';
import { CopyLine } from './CopyLine.tsx';
import { FileField, OpenFile } from './FileField.tsx';

/** The lab's time until the copied services are shown: by then most have started. */
const startTime = 30_000_000;

/** Makes a lab of the visitor's own swarm. Its description stays in this component: only what was read of it is kept. */
export function TwinForm(props: { locale: Locale; onStart: (name: string, lab: SharedLab) => void }): JSX.Element {
  const { locale, onStart } = props;
  const w = playgroundWords[locale];
  const [keepConfigs, setKeepConfigs] = useState(false);
  const [output, setOutput] = useState('');
  const [fault, setFault] = useState<TwinFault | 'encoding'>();
  const [twin, setTwin] = useState<TwinLab>();
  const read = (text: string, keep = keepConfigs): void => {
    setOutput(text);
    setTwin(undefined);
    setFault(undefined);
    if (text.trim() === '') return;
    try {
      setTwin(twinOf(text, { keepConfigs: keep }));
    } catch (error) {
      if (!(error instanceof TwinError)) throw error;
      setFault(error.fault);
    }
  };
  const onUnreadable = (): void => setFault('encoding');
  return (
    <section class="box" aria-labelledby="twin">
      <header>
        <h2 id="twin">{w.twin}</h2>
      </header>
      <div class="in fields wide">
        <p>{w.twinWhat}</p>
        <CopyLine text={twinLine} words={[w.copy, w.copied]} />
        <FileField label={w.paste} text={output} rows={5} onText={(text) => read(text)} {...{ onUnreadable }} />
        <small>{w.stays}</small>
        <div class="row">
          <OpenFile label={w.openOutput} onText={(text) => read(text)} {...{ onUnreadable }} />
          <label class="tick">
            <input
              type="checkbox"
              checked={keepConfigs}
              onChange={(event) => {
                const keep = event.currentTarget.checked;
                setKeepConfigs(keep);
                read(output, keep);
              }}
            />
            {w.keepConfigs}
          </label>
        </div>
        <div role="status">
          {fault && <p class="mistake">{w.faults[fault]}</p>}
          {twin && <Found twin={twin} locale={locale} />}
        </div>
        {twin && (
          <button
            type="button"
            class="btn primary"
            onClick={() =>
              onStart(w.twinName, { script: { header: twin.header, lines: [] }, until: twin.header.start + startTime })
            }
          >
            {w.makeTwin}
          </button>
        )}
      </div>
    </section>
  );
}

function Found({ twin, locale }: { twin: TwinLab; locale: Locale }): JSX.Element {
  const { header, replaced, plugins, skipped } = twin;
  const w = playgroundWords[locale];
  const hosts = fill(w.hosts, { n: header.topology.hosts.length });
  return (
    <ul>
      <li>{fill(w.found, { hosts, services: header.twin?.objects.services.length ?? 0 })}</li>
      <li>{fill(w.replaced, { ...replaced })}</li>
      {plugins.length > 0 && <li>{fill(w.plugins, { names: plugins.join(', ') })}</li>}
      {skipped.length > 0 && <li>{fill(w.skipped, { names: skipped.join(', ') })}</li>}
    </ul>
  );
}
