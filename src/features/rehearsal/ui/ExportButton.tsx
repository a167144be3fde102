import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { jsonOf } from '../model/report/json.ts';
import { markdownOf } from '../model/report/markdown.ts';
import type { Report } from './state/saved-draft.ts';
import { saveFile } from '../../../ui/controls/save-file.ts';
import { lazy } from '../../../ui/controls/lazy.tsx';
import { commonWords } from '../../../ui/words/sections/common.ts';
import { useRehearsal } from './context.ts';
import { MenuButton } from './MenuButton.tsx';

const StackLinkDialog = lazy(() => import('./StackLinkDialog.tsx'));

/** Saves the report, in the same formats as the command line, or the rehearsed file, or makes a link to that. */
export function ExportButton({ report: { task, hidden } }: { report: Report }): JSX.Element {
  const { session, locale, w } = useRehearsal();
  const { name, text } = task.files[0]!;
  const base = `${task.name}-rehearsal`;
  const [isLinking, setLinking] = useState(false);
  const stack = { name: task.name, file: text, engine: task.engine ?? 29 };
  // A converted file is nothing without its variables and other files.
  const alone = [
    { ...w.export.file, onSelect: () => saveFile(name, text, 'application/yaml') },
    { ...w.export.link, onSelect: () => setLinking(true) },
  ];
  return (
    <>
      <MenuButton
        id="export-menu"
        class="btn"
        label={w.export.button}
        disabled={session.outdated.value !== undefined}
        items={[
          {
            ...w.export.markdown,
            onSelect: () => saveFile(`${base}.md`, markdownOf(hidden, { language: locale, all: true })),
          },
          { ...w.export.json, onSelect: () => saveFile(`${base}.json`, jsonOf(hidden), 'application/json') },
          ...(session.draft.value.compose ? [] : alone),
        ]}
      />
      {isLinking && <StackLinkDialog stack={stack} t={commonWords[locale]} onClose={() => setLinking(false)} />}
    </>
  );
}
