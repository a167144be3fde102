import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { preference, savePreference } from '../../../ui/storage/preferences.ts';
import type { Locale } from '../../../ui/words/index.ts';
import { lessonEditorWords } from '../words/index.ts';
import { Tabs } from '../../../ui/controls/Tabs.tsx';
import { lazy } from '../../../ui/controls/lazy.tsx';

interface Props {
  readonly locale: Locale;
  /** The label of the Copy button, before and after copying. */
  readonly copy: readonly [copy: string, copied: string];
  readonly t: { loading: string; failed: string };
}

const editors = {
  lesson: lazy<Props>(() => import('./lesson/LessonEditor.tsx')),
  exercise: lazy<Props>(() => import('./exercise/Workshop.tsx')),
};
type Kind = keyof typeof editors;
const kinds = Object.keys(editors) as Kind[];

const storageName = 'workshop-editor';
const kindNamed = (name: string | undefined): Kind | undefined => kinds.find((kind) => kind === name);

/** The editor that the address names, or else the one used last. Authors who only have an exercise get that. */
const firstKind = (): Kind =>
  kindNamed(location.hash.slice(1)) ??
  kindNamed(preference(storageName)) ??
  (preference('workshop') === undefined ? 'lesson' : 'exercise');

/** The workshop's two editors: for a lesson's folder, and for a JSON exercise. */
export default function Editors(props: Props): JSX.Element {
  const w = lessonEditorWords[props.locale];
  const [shown, setShown] = useState(firstKind);
  // An editor stays mounted once it was opened, because its draft may not be stored.
  const [opened, setOpened] = useState(new Set([shown]));
  useEffect(() => savePreference(storageName, shown), [shown]);
  const select = (kind: Kind): void => {
    setShown(kind);
    setOpened(new Set(opened).add(kind));
    if (kindNamed(location.hash.slice(1))) history.replaceState(history.state, '', `#${kind}`);
  };
  return (
    <div class="editors">
      <div class="tabs">
        <Tabs
          label={w.format}
          tabs={kinds.map((id) => ({ id, label: w.formats[id] }))}
          selected={shown}
          panel="workshop-editor"
          onSelect={(id) => select(id as Kind)}
        />
      </div>
      <div id="workshop-editor" role="tabpanel" aria-label={w.formats[shown]}>
        {[...opened].map((kind) => {
          const Editor = editors[kind];
          return (
            <div key={kind} hidden={kind !== shown}>
              <Editor {...props} />
            </div>
          );
        })}
      </div>
    </div>
  );
}
