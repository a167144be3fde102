import { Fragment, type JSX } from 'preact';
import type { Cure, Finding } from '../../../rehearsal/index.ts';
import { scriptOf } from '../../../rehearsal/script-of.ts';
import type { Result, Task } from '../../../rehearsal/worker.ts';
import type { SharedLab } from '../../../sharing/index.ts';
import { outlineOf, type Entry } from '../../derived/rehearsal-outline.ts';
import { rehearsalText } from '../../derived/rehearsal-text.ts';
import { pageAddress } from '../../state/class/membership.ts';
import { fill, type Locale } from '../../words/index.ts';
import { rehearsalWords, type RehearsalWords } from '../../words/sections.ts';
import { saveFile } from '../save-file.ts';
import { CopyLine } from '../playground/CopyLine.tsx';

interface Props {
  task: Task;
  result: Result;
  locale: Locale;
  titles: Readonly<Record<string, string>>;
  onStart: (name: string, lab: SharedLab) => void;
}

/** What a rehearsal has found, the worst first. */
export function RehearsalReport(props: Props): JSX.Element {
  const { locale, task, result } = props;
  const { rehearsal, cure } = result;
  const { refusal, findings, assumptions, untried } = rehearsal;
  const w = rehearsalWords[locale];
  const serious = findings.filter(({ weight }) => weight === 'serious');
  const notes = findings.filter(({ weight }) => weight === 'note');
  return (
    <div class="in report">
      {refusal !== undefined && (
        <>
          <h3>{w.refused}</h3>
          <pre class="mono line">{refusal}</pre>
        </>
      )}
      {serious.length > 0 && (
        <>
          <h3>{fill(w.serious, { n: serious.length })}</h3>
          <Findings {...props} findings={serious} />
        </>
      )}
      {notes.length > 0 && (
        <details open={serious.length === 0}>
          <summary>{fill(w.notes, { n: notes.length })}</summary>
          <Findings {...props} findings={notes} />
        </details>
      )}
      {cure.lines !== undefined && findings.length > 1 && (
        <details>
          <summary>{w.allCures}</summary>
          <div>
            <p>{w.allCuresWhat}</p>
            <Help cure={cure} w={w} />
          </div>
        </details>
      )}
      {outlineOf(rehearsal, w).map(({ title, paragraphs, entries }) => (
        <Fragment key={title}>
          <h3>{title}</h3>
          {paragraphs.map((text) => (
            <p key={text}>{text}</p>
          ))}
          <Entries entries={entries} />
        </Fragment>
      ))}
      {assumptions.length + untried.length > 0 && (
        <details>
          <summary>{w.granted}</summary>
          <ul>
            {[...assumptions, ...untried].map((text) => (
              <li key={text.en}>{text[locale]}</li>
            ))}
          </ul>
        </details>
      )}
      {rehearsal.valuesHidden && <p>{w.valuesHidden}</p>}
      <p class="row">
        <button
          type="button"
          class="btn"
          onClick={() => saveFile(`${task.name}-rehearsal.md`, rehearsalText({ task, result }, locale))}
        >
          {w.save}
        </button>
      </p>
    </div>
  );
}

function Findings({ findings, task, result, locale, titles, onStart }: Props & { findings: Finding[] }): JSX.Element {
  const w = rehearsalWords[locale];
  return (
    <ol class="findings">
      {findings.map((finding) => {
        const { place, excerpt, what, cure, lesson, moment } = finding;
        const script = scriptOf(result.rehearsal, finding);
        const [id = '', step] = lesson?.split('#') ?? [];
        const href = pageAddress(`${id}/${step === undefined ? '' : `#${step}`}`);
        return (
          <li key={what.en}>
            {place && (
              <p class="at">
                {fill(w.line, { n: place.line })} {excerpt !== undefined && <code>{excerpt}</code>}
              </p>
            )}
            <p>{what[locale]}</p>
            {cure && <Help cure={cure} w={w} />}
            <p class="row">
              {script && moment && (
                <button
                  type="button"
                  class="btn s"
                  onClick={() => onStart(fill(w.labName, { name: task.name }), { script, until: moment.at })}
                >
                  {w.see}
                </button>
              )}
              {titles[id] !== undefined && <a href={href}>{fill(w.lesson, { title: titles[id] })}</a>}
            </p>
          </li>
        );
      })}
    </ol>
  );
}

function Help({ cure: { lines, commands = [] }, w }: { cure: Cure; w: RehearsalWords }): JSX.Element {
  return (
    <div class="help">
      <b>{w.helps}</b>
      {[lines, ...commands].map(
        (text) => text !== undefined && <CopyLine key={text} text={text} words={[w.copy, w.copied]} />,
      )}
      {lines?.includes('test: COMMAND') && <small>{w.command}</small>}
    </div>
  );
}

function Entries({ entries }: { entries: readonly Entry[] }): JSX.Element {
  return (
    <ul>
      {entries.map(({ name, text, entries: inner = [] }) => (
        <li key={`${name ?? ''} ${text ?? ''}`}>
          {name !== undefined && <b>{name}</b>} {text}
          {inner.length > 0 && <Entries entries={inner} />}
        </li>
      ))}
    </ul>
  );
}
