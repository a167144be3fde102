import { h, type JSX } from 'preact';
import type { ListingNode, OutputNode } from '../../../lessons/model/document.ts';
import { isHeader } from '../../../lessons/model/table.ts';
import { textOfLine } from '../../../lessons/run/shown.ts';
import { commonWords } from '../../words/sections/common.ts';
import { OutputLines } from '../output/OutputLines.tsx';
import { ListingText } from './ListingText.tsx';
import type { TextScope } from './scope.ts';
import * as css from './prose.module.css';

/** A code block that is shown, but not run. */
export function Listing({ node, scope }: { node: ListingNode; scope: TextScope }): JSX.Element {
  return (
    <figure class={`${css.out} ${css.listing}`}>
      {scope.live && (
        <figcaption>
          <FileCaption file={node.file} text={`${node.text}\n`} scope={scope} />
        </figcaption>
      )}
      <ListingText node={node} />
    </figure>
  );
}

/** A recorded output, or a part of a file. */
export function Output({ node: { of, file }, scope }: { node: OutputNode; scope: TextScope }): JSX.Element {
  const { locale, step = '', references, live } = scope;
  const t = commonWords[locale];
  const key = `${step}/${of}`;
  const lines = references?.outputs[key] ?? [];
  const texts = lines.map(textOfLine);
  const pattern = file === undefined && references?.patterns?.[key];
  const content = <OutputLines lines={lines} tokens={references?.tokens?.[key]} />;
  return (
    // Columns, and the indentation of YAML, need whole lines.
    <figure
      class={file ? `${css.out} ${css.whole} ${css.file}` : texts.some(isHeader) ? `${css.out} ${css.whole}` : css.out}
    >
      <figcaption>
        {file && live ? <FileCaption file={file} text={texts.join('\n')} scope={scope} /> : (file ?? t.output)}
        <span class={css.later}> · {t.afterGuess}</span>
      </figcaption>
      {h('pre', { tabIndex: 0, 'aria-label': file ?? t.output }, content)}
      {pattern && live?.({ name: 'OutputPointer', props: { step, pattern } })}
    </figure>
  );
}

/** A button that copies a block. A file's block also has its name, and a button that opens it in the editor. */
function FileCaption({ file, text, scope }: { file: string | undefined; text: string; scope: TextScope }): JSX.Element {
  const t = commonWords[scope.locale];
  return (
    <>
      {file !== undefined && (
        <>
          <span class="mono">{file}</span>
          <button type="button" class={`${css.link} needs-js`} data-edit={file} data-host={scope.host}>
            {t.edit}
          </button>
        </>
      )}
      <button type="button" class={`${css.link} needs-js`} data-copy={text}>
        {t.copy}
      </button>
    </>
  );
}
