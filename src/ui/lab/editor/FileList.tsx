import type { JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import { keyOf } from './editor.ts';
import { useLab } from '../context.tsx';
import * as badgeCss from '../../controls/badge.module.css';
import * as browserCss from '../browser/browser.module.css';

const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** The files of a directory, without hidden ones except Docker's, and files elsewhere that have unsaved edits. */
export function FileList({ t }: { t: Messages }): JSX.Element {
  const { editor } = useLab();
  const { folder, opened, unsaved } = editor;
  const { host, path, names } = folder.value;
  const inside = (name: string): string => `${path === '/' ? '' : path}/${name}`;
  const shown = names.filter((name) => !name.startsWith('.') || /^\.(env|dockerignore)\b/.test(name));
  const folders = shown.filter((name) => name.endsWith('/'));
  const files = shown.filter((name) => !name.endsWith('/')).map(inside);
  const elsewhere = [...unsaved.value.values()].filter((each) => each.host !== host || !files.includes(each.path));
  const current = opened.value && keyOf(opened.value);
  const fileButton = (on: string, file: string, label: string): JSX.Element => {
    const key = keyOf({ host: on, path: file });
    return (
      <li key={key}>
        <button type="button" aria-current={key === current ? 'true' : undefined} onClick={() => editor.open(on, file)}>
          <span class={browserCss.name}>{label}</span>
          {unsaved.value.has(key) && (
            <span class={badgeCss.dot} role="img" aria-label={t.notSaved} title={t.notSaved} />
          )}
        </button>
      </li>
    );
  };
  return (
    <nav class={`${browserCss.files} mono`} aria-label={t.files}>
      <p class="faint" title={`${host}:${path}`}>
        {path}
      </p>
      <ul>
        {path !== '/' && (
          <li>
            <button type="button" aria-label={t.folderAbove} onClick={() => editor.showFolder(host, inside('..'))}>
              ../
            </button>
          </li>
        )}
        {folders.map((name) => (
          <li key={name}>
            <button type="button" onClick={() => editor.showFolder(host, inside(name.slice(0, -1)))}>
              {name}
            </button>
          </li>
        ))}
        {files.map((file) => fileButton(host, file, nameOf(file)))}
        {elsewhere.map((each) => {
          // A new file is on no host until it is saved.
          const isHere = each.host === host && each.path === inside(nameOf(each.path));
          return fileButton(each.host, each.path, isHere ? nameOf(each.path) : keyOf(each));
        })}
      </ul>
    </nav>
  );
}
