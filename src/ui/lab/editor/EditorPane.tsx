import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import type { HostSpec } from '../../../lab/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { lazy } from '../../controls/lazy.tsx';
import type { LabPage } from '../lab-page.ts';
import { useLab } from '../context.tsx';
import { loadMonaco } from '../environment.ts';
import { takeFiles } from './dropped-files.ts';
import { yamlFault } from './yaml-fault.ts';
import { FileList } from './FileList.tsx';
import { isTouchDevice, type ShownFault } from './text-editor.ts';
import * as browserCss from '../browser/browser.module.css';
import * as terminalCss from '../terminal/terminal.module.css';
import * as css from '../work.module.css';

const shortcuts: readonly (readonly [keyof Messages['editorKeys'], string])[] = [
  ['suggest', 'Ctrl Space'],
  ['find', 'Ctrl F'],
  ['commands', 'F1'],
  ['leave', 'Esc, Tab'],
  ['tab', 'Ctrl M'],
];

const LightEditor = lazy(() => import('./LightEditor.tsx'));
const CodeEditor = loadMonaco && lazy(loadMonaco);

const home = '/root';

/** Opens the lesson's own file, if there is one and the learner has not opened another. */
function openFirst({ editor, lesson: runner, terminals }: LabPage): void {
  if (editor.opened.value || editor.folder.value.host !== '') return;
  const { setup = [], project } = runner?.lesson ?? {};
  const files = setup.filter((action) => typeof action === 'object' && 'path' in action);
  const own = (project && files.find(({ path }) => /\.ya?ml$/.test(path))) ?? files[0];
  if (own) editor.open(own.host, own.path);
  else editor.showFolder(terminals.active, home);
}

/** An editor for the hosts' files: a list to choose from, the text, and buttons to save or discard the edits. */
export default function EditorPane({ hosts, t }: { hosts: readonly HostSpec[]; t: Messages }): JSX.Element {
  const page = useLab();
  const { editor, layout, transcript } = page;
  const [dropProblem, setDropProblem] = useState('');
  const file = editor.opened.value;
  const { edits } = editor;
  const isLight = !CodeEditor || isTouchDevice();
  const [checked, setChecked] = useState<ShownFault>();
  const reported = file && isLight ? yamlFault(file, transcript.commands.value) : undefined;
  useEffect(() => openFirst(page), [page]);
  const FileAction = page.fileAction.value;
  const TextEditor = isLight ? LightEditor : CodeEditor;
  return (
    <div
      class={browserCss.editor}
      data-keeps-text
      onDragOverCapture={(event) => {
        if (event.dataTransfer?.types.includes('Files')) event.preventDefault();
      }}
      onDropCapture={(event) => {
        const files = event.dataTransfer?.files ?? [];
        if (files.length === 0) return;
        // Otherwise the text editor would insert the file as UTF-8, or the browser would leave the page for it.
        event.preventDefault();
        event.stopPropagation();
        void takeFiles(page, files).then(setDropProblem);
      }}
    >
      <div class={browserCss.bar}>
        <FileChoice hosts={hosts} t={t} />
        <span class="grow" />
        <Status t={t} />
        {file && FileAction && <FileAction path={file.path} text={edits?.text ?? file.content ?? ''} />}
        {edits && (
          <button
            type="button"
            class="btn s"
            onClick={() => {
              if (confirm(fill(t.discardAsk, { path: edits.path }))) editor.discard();
            }}
          >
            {t.discard}
          </button>
        )}
        <button type="button" class="btn s primary" aria-disabled={!edits} onClick={() => void editor.save()}>
          <Icon name="save" size={14} />
          {t.save} <kbd class="hide-s">Ctrl S</kbd>
        </button>
        <button
          type="button"
          class={`btn s icon quiet ${css.fullHeight}`}
          aria-label={t.fullHeight}
          title={t.fullHeight}
          aria-pressed={layout.expanded.value === 'map'}
          onClick={() => layout.toggleExpanded('map')}
        >
          <Icon name="expand" size={14} />
        </button>
      </div>
      <p class={`${browserCss.fault} mono`} role="status">
        {dropProblem || reported?.message}
      </p>
      <div class={file ? `${browserCss.fileArea} ${browserCss.open}` : browserCss.fileArea}>
        <FileList t={t} />
        {file ? (
          <TextEditor
            file={file}
            label={fill(t.editorOf, { path: file.path, host: file.host })}
            fault={reported}
            onCheck={setChecked}
            t={t}
          />
        ) : (
          <p class={`${browserCss.empty} mute`}>{t.noFile}</p>
        )}
      </div>
      {!isLight && (
        <div class={checked ? `${terminalCss.termfoot} ${browserCss.wrong} mono` : terminalCss.termfoot}>
          <span role="status">{checked && shownFault(checked)}</span>
          {!checked &&
            shortcuts.map(([name, keys]) => (
              <span key={name}>
                <kbd>{keys}</kbd> {t.editorKeys[name]}
              </span>
            ))}
        </div>
      )}
    </div>
  );
}

/** An error as Docker would report it. For a file that is not YAML, the message itself names a line. */
const shownFault = ({ line, message }: ShownFault): string =>
  message.startsWith('yaml:') ? message : `${line}: ${message}`;

/** The effect of a save, or the reason why the file cannot be saved. */
function Status({ t }: { t: Messages }): JSX.Element {
  const { editor } = useLab();
  const file = editor.opened.value;
  return (
    <span class="faint">
      {editor.wasRefused.value ? (
        <span class={browserCss.bad}>{t.savedElsewhere}</span>
      ) : editor.isOutdated ? (
        <span class={browserCss.bad}>{t.changedOnHost}</span>
      ) : editor.edits ? (
        t.notSaved
      ) : file && file.content === undefined ? (
        t.newFile
      ) : (
        t.savesHere
      )}
    </span>
  );
}

function FileChoice({ hosts, t }: { hosts: readonly HostSpec[]; t: Messages }): JSX.Element {
  const { editor } = useLab();
  const file = editor.opened.value;
  const [shownHost, shownPath] = [file?.host ?? (editor.folder.value.host || (hosts[0]?.name ?? '')), file?.path];
  const [host, setHost] = useState(shownHost);
  const [typed, setPath] = useState(shownPath);
  // A key would reset the fields too, but take the focus from them.
  useLayoutEffect(() => {
    setHost(shownHost);
    setPath(shownPath);
  }, [shownHost, shownPath]);
  const { path: folder, names } = editor.folder.value;
  const stackFile = folder === home ? names.find((name) => /^[^.].*\.ya?ml$/.test(name)) : undefined;
  const path = typed ?? `${home}/${stackFile ?? 'docker-compose.yml'}`;
  return (
    <form
      class="row"
      onSubmit={(event) => {
        event.preventDefault();
        editor.open(host, path.trim());
      }}
    >
      <select
        aria-label={t.editorHost}
        value={host}
        onChange={(event) => {
          setHost(event.currentTarget.value);
          editor.showFolder(event.currentTarget.value, home);
        }}
      >
        {hosts.map(({ name }) => (
          <option key={name} value={name}>
            {name}
          </option>
        ))}
      </select>
      <input
        type="text"
        class="mono"
        aria-label={t.editorFile}
        value={path}
        spellcheck={false}
        autocomplete="off"
        autocapitalize="off"
        onInput={(event) => setPath(event.currentTarget.value)}
      />
      <button type="submit" class="btn s">
        {t.openFile}
      </button>
    </form>
  );
}
