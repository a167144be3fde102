import type { JSX } from 'preact';
import { fill } from '../../../../ui/words/index.ts';
import { actionsFrom, linesOf, splitActions, tidied } from './json-edits.ts';
import { Field, type Place } from './Field.tsx';

/** A list of actions: the files that it begins with, each with fields of its own, then the others, one in each line. */
export function ActionsField({ path, value, ...props }: Place): JSX.Element {
  const { form, place } = props;
  const { w, change } = form;
  const { files, others } = splitActions(value);
  const lines = linesOf(others);
  const setLines = (text: string): void => {
    const all = [...files, ...(actionsFrom(text) ?? [])];
    change(path, all.length > 0 ? all : undefined);
  };
  return (
    <>
      {files.map(({ file, content }, i) => (
        <fieldset key={i}>
          <legend>{fill(w.file, { n: i + 1 })}</legend>
          <Field
            form={form}
            label={w.filePath}
            place={`${place}[${i}].file`}
            value={file}
            isCode
            onInput={(text) => change([...path, i, 'file'], text)}
          />
          <Field
            form={form}
            label={w.fileContent}
            place={`${place}[${i}].content`}
            value={content}
            rows={6}
            isCode
            onInput={(text) => change([...path, i, 'content'], text)}
          />
          <button type="button" class="btn s quiet" onClick={() => change([...path, i], undefined)}>
            {fill(w.removeFile, { n: i + 1 })}
          </button>
        </fieldset>
      ))}
      {/* Empty lines stay only while the author types. */}
      <Field
        {...props}
        isCode
        value={lines}
        onInput={setLines}
        onBlur={() => tidied(lines) !== lines && setLines(tidied(lines))}
      />
      <div class="row">
        <button
          type="button"
          class="btn s"
          onClick={() => change(path, [...files, { file: '/root/compose.yaml', content: '' }, ...others])}
        >
          {w.addFile}
        </button>
      </div>
    </>
  );
}
