import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { stackName } from '../../../rehearsal/stack-name.ts';
import type { Answer, Task } from '../../../rehearsal/worker.ts';
import type { SharedLab } from '../../../sharing/index.ts';
import { twinLine } from '../../../twin/index.ts';
import { siteRoot } from '../../state/class/membership.ts';
import { keptRehearsal } from '../../state/kept-rehearsal.ts';
import { fill, type Locale } from '../../words/index.ts';
import { playgroundWords, rehearsalWords, type RehearsalWords } from '../../words/sections.ts';
import { CopyLine } from '../playground/CopyLine.tsx';
import { FileField, OpenFile } from '../playground/FileField.tsx';
import { RehearsalReport } from './RehearsalReport.tsx';
import { useKept } from './use-kept.ts';

/** What a trial does, in words. */
function trialInWords(trial: string, w: RehearsalWords): string {
  const [, node] = /^node (.*)/.exec(trial) ?? [];
  return node === undefined ? w.trials[trial as 'release'] : fill(w.trials.node, { node });
}

/** Rehearses a stack file in a worker, and shows the report. */
export function RehearsalForm(props: {
  locale: Locale;
  titles: Readonly<Record<string, string>>;
  onStart: (name: string, lab: SharedLab) => void;
}): JSX.Element {
  const { locale, titles, onStart } = props;
  const w = rehearsalWords[locale];
  const [kept] = useState(keptRehearsal);
  const [name, setName] = useState(kept?.fields.name ?? 'stack');
  const [stack, setStack] = useState(kept?.fields.stack ?? '');
  const [before, setBefore] = useState(kept?.fields.before ?? '');
  const [swarm, setSwarm] = useState(kept?.fields.swarm ?? '');
  const [progress, setProgress] = useState('');
  const [fault, setFault] = useState('');
  const [done, setDone] = useState(kept?.done);
  const section = useRef<HTMLElement>(null);
  const keep = useKept(section, kept, { fields: { name, stack, before, swarm }, done });
  const worker = useRef<Worker>();

  const stop = (): void => {
    worker.current?.terminate();
    worker.current = undefined;
    setProgress('');
  };
  useEffect(() => () => worker.current?.terminate(), []);
  const start = (): void => {
    const file = 'stack.yml';
    const task: Task = {
      name: stackName(name),
      files: [{ name: file, text: stack }],
      ...(before.trim() === '' ? {} : { before: [{ name: file, text: before }] }),
      ...(swarm.trim() === '' ? {} : { swarm, hideValues: true }),
    };
    setFault('');
    setDone(undefined);
    setProgress(w.loading);
    const started = new Worker(new URL('embed/v1/rehearse.js', siteRoot()));
    worker.current = started;
    started.onmessage = ({ data }: MessageEvent<Answer>) => {
      if ('trial' in data) return setProgress(fill(w.trying, { what: trialInWords(data.trial, w) }));
      stop();
      if ('fault' in data) setFault(playgroundWords[locale].faults[data.fault]);
      else setDone({ task, result: data });
    };
    started.onerror = () => {
      stop();
      setFault(w.failed);
    };
    started.postMessage(task);
  };

  const isBusy = progress !== '';
  const isReady = stack.trim() !== '' && !isBusy;
  const onUnreadable = (): void => setFault(w.encoding);
  const serious = done?.result.rehearsal.findings.filter(({ weight }) => weight === 'serious').length ?? 0;
  return (
    <section class="box" aria-labelledby="rehearsal" ref={section}>
      <header>
        <h2 id="rehearsal">{w.title}</h2>
      </header>
      <form
        class="in fields wide"
        onSubmit={(event) => {
          event.preventDefault();
          if (isReady) start();
        }}
      >
        <p>{w.what}</p>
        <FileField
          label={w.file}
          text={stack}
          rows={8}
          onText={(text, file) => {
            setStack(text);
            if (file !== undefined) setName(stackName(file.replace(/\.ya?ml$/i, '')));
          }}
          {...{ onUnreadable }}
        />
        <OpenFile
          label={w.open}
          onText={(text, file = '') => {
            setStack(text);
            setName(stackName(file.replace(/\.ya?ml$/i, '')));
          }}
          {...{ onUnreadable }}
        />
        <label>
          <span>{w.name}</span>
          <input value={name} onInput={(event) => setName(event.currentTarget.value)} />
        </label>
        <details>
          <summary>{w.before}</summary>
          <div class="fields wide">
            <FileField label={w.beforeFile} text={before} rows={5} onText={setBefore} {...{ onUnreadable }} />
            <OpenFile label={w.openBefore} onText={setBefore} {...{ onUnreadable }} />
          </div>
        </details>
        <details>
          <summary>{w.swarm}</summary>
          <div class="fields wide">
            <p>{w.swarmWhat}</p>
            <CopyLine text={twinLine} words={[w.copy, w.copied]} />
            <FileField label={w.swarmOutput} text={swarm} rows={5} onText={setSwarm} {...{ onUnreadable }} />
            <OpenFile label={w.openSwarm} onText={setSwarm} {...{ onUnreadable }} />
            <small>{w.swarmStays}</small>
          </div>
        </details>
        <div class="row">
          <button class="btn primary" aria-disabled={!isReady}>
            {w.start}
          </button>
          {isBusy && (
            <button type="button" class="btn" onClick={stop}>
              {w.stop}
            </button>
          )}
        </div>
        <small>{w.kept}</small>
        <div role="status">
          {isBusy && <p>{progress}</p>}
          {fault !== '' && <p class="mistake">{fault}</p>}
          {done && <p>{serious === 0 ? w.fine : fill(w.done, { n: serious })}</p>}
        </div>
      </form>
      {done && (
        <RehearsalReport
          {...done}
          {...{ locale, titles }}
          onStart={(lab, script) => {
            keep();
            onStart(lab, script);
          }}
        />
      )}
    </section>
  );
}
