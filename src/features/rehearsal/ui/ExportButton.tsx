import type { JSX } from 'preact';
import { jsonOf } from '../model/report/json.ts';
import { markdownOf } from '../model/report/markdown.ts';
import type { Report } from './state/saved-draft.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { saveFile } from '../../../ui/controls/save-file.ts';
import { useRehearsal } from './context.ts';
import { MenuButton } from './MenuButton.tsx';

/** Saves the report, in the same formats as the command line, or the rehearsed file. */
export function ExportButton({ report: { task, hidden } }: { report: Report }): JSX.Element {
  const { session, locale, w } = useRehearsal();
  const { name, text } = task.files[0]!;
  const base = `${task.name}-rehearsal`;
  return (
    <MenuButton
      id="export-menu"
      class="btn s"
      label={w.export.button}
      disabled={session.outdated.value !== undefined}
      items={[
        {
          ...w.export.markdown,
          onSelect: () => saveFile(`${base}.md`, markdownOf(hidden, { language: locale, all: true })),
        },
        { ...w.export.json, onSelect: () => saveFile(`${base}.json`, jsonOf(hidden), 'application/json') },
        { ...w.export.file, onSelect: () => saveFile(name, text, 'application/yaml') },
      ]}
    >
      <Icon name="save" size={14} />
      <span class="hide-s">{w.export.button}</span>
    </MenuButton>
  );
}
