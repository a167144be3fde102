import type { ComponentChild, ComponentChildren, JSX } from 'preact';
import { shownLine } from '../../../lessons/model/actions.ts';
import { blanksOf, filledIn, isAllBlank, partsOf, type Blank } from '../../../lessons/model/blanks.ts';
import type { CommandNode, ListingNode } from '../../../lessons/model/document.ts';
import { hostNames } from '../../../lessons/model/course-lab.ts';
import { fileSavedBy } from '../../../shell/file-command.ts';
import { placeName } from '../../../lessons/model/places.ts';
import { startOf } from '../../../lessons/model/starts.ts';
import { CommandWords } from '../../controls/CommandWords.tsx';
import { Icon } from '../../controls/icons.tsx';
import { fill } from '../../words/index.ts';
import { commonWords } from '../../words/sections/common.ts';
import { recallWords } from '../../words/sections/recall.ts';
import { CodeLines, withBreaks } from './CodeLines.tsx';
import type { TextScope } from './scope.ts';
import * as css from './blanks.module.css';
import * as commandCss from './command-block.module.css';
import * as recallCss from '../recall/recall.module.css';

interface Props {
  node: CommandNode | ListingNode;
  scope: TextScope;
  /** The whole command or listing. */
  children: ComponentChildren;
}

/** A command or a listing that the learner finishes. `fill-blanks.ts` handles its fields, so it also works as static HTML. */
export function Blanks({ node, scope: { locale, lesson, host, isOnOneHost }, children }: Props): JSX.Element {
  const [t, w] = [commonWords[locale], recallWords[locale]];
  const command = node.type === 'command' ? node : undefined;
  const template = node.template ?? command!.line;
  const saved = command && fileSavedBy(template);
  const file = node.type === 'listing' ? node.file : saved?.path;
  const shown = saved?.content.trimEnd() ?? shownLine(template);
  const isOneLine = command !== undefined && !template.includes('\n');
  const place = command?.host ?? host!;
  const count = blanksOf(shown).length;
  /** One line with its fields, which are numbered through the whole block. */
  const drawLine = (line: string, index: number): ComponentChild[] => {
    const above = blanksOf(shown.split('\n').slice(0, index).join('\n')).length;
    return partsOf(line).map((part, i, parts) => {
      if (typeof part === 'string')
        return isOneLine ? <CommandWords key={i} line={part} splitsValues /> : withBreaks(part);
      const before = (parts[i - 1] as string).trim().split(/\s+/).at(-1)!;
      const label = fill(before ? w.blankAfter : w.blank, { n: above + (i + 1) / 2, count, before });
      return <Field key={i} blank={part} label={label} />;
    });
  };
  const isEdited = !command && file !== undefined;
  const title = count === 0 ? w.chooseHost : isAllBlank(shown) ? w.fromMemory : w.fillIn;
  return (
    <div
      class={css.blanks}
      role="group"
      aria-label={title}
      data-template={template}
      data-usage={command?.line}
      data-label={saved ? file : filledIn(shown, () => '___')}
    >
      <div class={`${commandCss.cmd} ${css.form}`} data-terminal-theme="command">
        <div class={css.top}>
          <span class={css.title}>{title}</span>
          <b class={recallCss.recalled} hidden>
            <Icon name="check" size={12} />
            {w.done}
          </b>
          <b class={css.lacking} hidden>
            {w.fillFirst}
          </b>
          {file !== undefined && <span class="mono">{file}</span>}
          {command?.choosesHost ? (
            <select class={css.host} aria-label={w.host} autocomplete="off">
              <option value="">{w.whichHost}</option>
              {hostNames(startOf(lesson!.start)).map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          ) : (
            command && !isOnOneHost && <span class="mono">{placeName(place)[locale]}</span>
          )}
        </div>
        <pre class={isOneLine ? commandCss.oneLine : undefined}>
          <code>
            {isOneLine ? (
              drawLine(shown, 0)
            ) : (
              <CodeLines
                text={shown}
                draw={drawLine}
                {...(node.type === 'listing' && node.newLines && { newLines: node.newLines })}
              />
            )}
          </code>
        </pre>
        {isEdited && <p class={`${css.advice} needs-js`}>{fill(w.editYourself, { edit: t.edit })}</p>}
        <p class={css.mistake} hidden>
          {command && !saved ? w.wrongCommand : w.wrongText}
        </p>
      </div>
      <div class={`${css.buttons} needs-js`}>
        {isEdited && (
          <button type="button" data-edit={file} data-host={host}>
            {t.edit}
          </button>
        )}
        <button type="button" data-finish={command ? 'run' : 'copy'} data-host={command && place}>
          {!command ? t.copy : saved ? t.save : t.run}
        </button>
      </div>
      <details class={css.whole}>
        <summary>{command && !saved ? w.show : w.showAnswer}</summary>
        {children}
      </details>
    </div>
  );
}

/** A keyboard gets the text field, and a touch screen the choices. Its width is that of the longest choice. */
const Field = ({ blank: { choices }, label }: { blank: Blank; label: string }): JSX.Element => (
  <span class={css.field} style={`--length:${Math.max(...choices.map(({ length }) => length))}`}>
    <input aria-label={label} spellcheck={false} autocomplete="off" autocapitalize="off" autocorrect="off" />
    <span class={css.chosen} aria-hidden="true" />
    <select aria-label={label} autocomplete="off">
      <option value="">…</option>
      {choices.map((choice) => (
        <option key={choice} value={choice}>
          {choice}
        </option>
      ))}
    </select>
  </span>
);
