import { effect } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { JSX } from 'preact';
import { problemOf } from '../../../client/storage/backend.ts';
import type { NamedLabs } from '../model/named-labs.ts';
import { isStartingPoint } from '../model/new-lab.ts';
import { sampleApps, type SampleAppName } from '../model/sample-apps.ts';
import type { PlaygroundLab } from '../model/playground-address.ts';
import { fill } from '../../../ui/words/index.ts';
import { playgroundWords } from '../words/index.ts';
import { useLab } from '../../../ui/lab/context.tsx';
import { addressOf } from './address.ts';
import { labTitle } from './lab-title.ts';
import { replayIn, WatchReplay } from './WatchReplay.tsx';
import * as css from './workbench.module.css';

interface Props {
  current: PlaygroundLab;
  app: SampleAppName | undefined;
  labs: NamedLabs;
  onError: (message: string) => void;
}

/** What runs in the open lab, with shortcuts to its stack file and web page. A lab from a link can be saved here. */
export function AboutLab({ current, app, labs, onError }: Props): JSX.Element | null {
  const page = useLab();
  const { lab, timeline, editor, browser, layout, locale } = page;
  const w = playgroundWords[locale];
  const { name, header, start } = current;
  const host = header.topology.hosts[0]!;
  const stack = app ? sampleApps[app].stack : current.stack;
  const file = stack === undefined ? undefined : `${stack}.yml`;
  const isFromLink = name === undefined && start !== undefined;
  const replay = isFromLink && replayIn(current);
  // The editor opens with the stack file rather than empty.
  useEffect(() => {
    if (file === undefined) return undefined;
    return effect(() => {
      const isUnused = !editor.opened.peek() && editor.folder.peek().host === '';
      if (layout.upperView.value === 'editor' && isUnused)
        queueMicrotask(() => editor.folder.peek().host === '' && editor.open(host.name, file));
    });
  }, [editor, layout, host, file]);

  const openPage = (port: number): void => {
    layout.upperView.value = 'browser';
    layout.showView('map');
    browser.visit(`http://${host.address}:${port}/`);
  };
  const save = (): void =>
    void labs.create(labTitle(current, locale)!, start!, { header, lines: lab.lines, now: timeline.end }).then(
      (saved) => location.assign(addressOf(saved)),
      (error: unknown) => onError(w.notChanged[problemOf(error)]),
    );
  const point = name !== undefined && isStartingPoint(name) ? w.startingPoints[name] : undefined;
  const about = isFromLink ? w.fromLink : app ? w.aboutApps[app] : point && 'about' in point ? point.about : undefined;
  if (about === undefined) return null;
  return (
    <div class={css.panelNote}>
      <p>{about}</p>
      {(isFromLink || file !== undefined) && (
        <div class="row">
          {isFromLink && (
            <button type="button" class="btn s primary" onClick={save}>
              {w.save}
            </button>
          )}
          {replay && <WatchReplay class="btn s" lab={current} {...{ locale, replay, page }} />}
          {file !== undefined && (
            <button type="button" class="btn s" data-edit={file} data-host={host.name}>
              {fill(w.editFile, { file })}
            </button>
          )}
          {app && (
            <button type="button" class="btn s" onClick={() => openPage(sampleApps[app].port)}>
              {fill(w.openPort, { port: sampleApps[app].port })}
            </button>
          )}
        </div>
      )}
    </div>
  );
}
