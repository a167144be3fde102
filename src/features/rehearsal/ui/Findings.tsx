import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Finding, Rehearsal } from '../model/index.ts';
import { changedLines, forPage, groupsOf, splitHeadline, type ListedFinding } from './state/findings.ts';
import { notesOf } from '../model/report/notes.ts';
import { canWatch } from './state/replay.ts';
import { fill } from '../../../ui/words/index.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { useRehearsal } from './context.ts';
import { LessonLink, LineLink, Pin, Snippet } from './parts.tsx';
import * as badgeCss from '../../../ui/controls/badge.module.css';
import * as boxCss from '../../../ui/controls/box.module.css';
import * as partsCss from './parts.module.css';
import * as css from './rehearsal-report.module.css';

/** The most important errors and warnings that this deployment causes, and the report's notes. */
export function Caused({ rehearsal }: { rehearsal: Rehearsal }): JSX.Element {
  const { session, locale, w } = useRehearsal();
  const { shown, more } = groupsOf(rehearsal);
  const { fix, refusal, changes } = rehearsal;
  const errors = [...shown, ...more].filter(([first]) => first!.finding.severity === 'error').length;
  const warnings = shown.length + more.length - errors;
  const fixes = [...shown, ...more].flat().filter(({ finding }) => finding.fix).length;
  return (
    <section class={`${boxCss.box} ${css.caused}`}>
      <header>
        <h3>{refusal !== undefined && changes.length === 0 ? w.caused.refused : w.caused.title}</h3>
        {errors > 0 && <span class={`${badgeCss.badge} ${badgeCss.bad}`}>{fill(w.caused.errors, { n: errors })}</span>}
        {warnings > 0 && (
          <span class={`${badgeCss.badge} ${badgeCss.warn}`}>{fill(w.caused.warnings, { n: warnings })}</span>
        )}
        {fix && fixes > 1 && (
          <button
            type="button"
            class="btn s quiet"
            title={fix.summary[locale]}
            disabled={session.outdated.value !== undefined}
            onClick={() => session.applyFix(fix)}
          >
            <Icon name="tools" size={14} />
            {w.fix.applyAll}
          </button>
        )}
      </header>
      <FindingList rehearsal={rehearsal} entries={shown} />
      {errors + warnings === 0 && <p class={`${boxCss.inside} mute`}>{w.caused.none}</p>}
      <ul class={`${css.notes} mute`}>
        {notesOf(rehearsal).map((note) => (
          <li key={note.en}>{forPage(note[locale])}</li>
        ))}
      </ul>
    </section>
  );
}

export function FindingList(props: { rehearsal: Rehearsal; entries: readonly ListedFinding[][] }): JSX.Element {
  return (
    <ul>
      {props.entries.map((similar) => (
        <Item key={similar[0]!.index} rehearsal={props.rehearsal} similar={similar} />
      ))}
    </ul>
  );
}

/** One cause. If it affects several services, the item shows the selected one and links to the others. */
function Item({ rehearsal, similar }: { rehearsal: Rehearsal; similar: readonly ListedFinding[] }): JSX.Element {
  const { session, locale, w, watch } = useRehearsal();
  const listed = similar.find((each) => each.index === session.selected.value) ?? similar[0]!;
  const others = similar.filter((each) => each !== listed);
  const { finding, index } = listed;
  const { what, place, lesson, fix, accepted } = finding;
  const { headline, rest } = splitHeadline(what[locale]);
  const isSelected = session.selected.value === index;
  const isOutdated = session.outdated.value !== undefined;
  const heading = useRef<HTMLButtonElement>(null);
  const revealed = session.revealed.value;
  useEffect(() => {
    if (revealed.finding !== index) return;
    heading.current!.closest('details')?.toggleAttribute('open', true);
    heading.current!.focus({ preventScroll: true });
    heading.current!.closest('li')!.scrollIntoView({ block: 'nearest' });
  }, [revealed, index]);
  return (
    <li class={css.finding} data-selected={isSelected}>
      <Pin {...listed} />
      <div>
        <h4>
          <button
            type="button"
            ref={heading}
            aria-expanded={isSelected}
            onClick={() => (session.selected.value = isSelected ? undefined : index)}
          >
            {headline}
          </button>
        </h4>
        <p>
          {rest} {place && <LineLink line={place.line} />}
          <LessonLink lesson={lesson} isAfterText={place !== undefined} />
        </p>
        {others.length > 0 && (
          <p class={css.also}>
            {w.also}
            {others.map((other) => (
              <button
                type="button"
                class={partsCss.lineLink}
                key={other.index}
                onClick={() => session.showFinding(other.index)}
              >
                {other.finding.service ?? fill(w.line, { n: other.finding.place?.line ?? '' })}
              </button>
            ))}
          </p>
        )}
        {accepted !== undefined && <p>{fill(w.reason, { reason: accepted })}</p>}
      </div>
      <div class={css.buttons}>
        {fix ? (
          <button
            type="button"
            class={isSelected ? 'btn s primary' : 'btn s'}
            title={fix.summary[locale]}
            disabled={isOutdated}
            onClick={() => session.applyFix(fix)}
          >
            {w.fix.apply}
          </button>
        ) : (
          finding.suggestion &&
          !isSelected && (
            <button type="button" class="btn s" onClick={() => session.showFinding(index)}>
              {w.fix.show}
            </button>
          )
        )}
        {/* If Docker can't read the file, nothing happens that could be watched. */}
        {canWatch(rehearsal, finding) && rehearsal.changes.length > 0 && (
          <button type="button" class="btn s" disabled={isOutdated} onClick={() => watch(index)}>
            <Icon name="play" size={12} />
            {w.watch.open}
          </button>
        )}
      </div>
      {isSelected && <Remedy {...finding} />}
    </li>
  );
}

/** The rehearsed fix as a diff. Without one, the lines that the visitor has to complete. Then any commands to run. */
function Remedy({ kind, fix, suggestion }: Finding): JSX.Element | null {
  const { locale, w } = useRehearsal();
  const { lines, commands = [] } = suggestion ?? {};
  const isAboutRelease = ['gap', 'too-early', 'lost-requests'].includes(kind);
  if (!fix && !suggestion) return null;
  return (
    <div class={css.remedy}>
      {fix && (
        <div class={css.patch}>
          <pre>
            {changedLines(fix.patch).map(({ sign, text }, i) =>
              sign === '+' ? <ins key={i}>+ {text}</ins> : <del key={i}>- {text}</del>,
            )}
          </pre>
          <p>
            <b>{w.fix.rehearsed}</b> {fix.summary[locale]}
          </p>
        </div>
      )}
      {!fix && lines !== undefined && isAboutRelease && <SuggestedLines key={lines} suggested={lines} />}
      {!fix && lines !== undefined && !isAboutRelease && (
        <>
          <p>
            {lines.includes('test: COMMAND') && w.fix.needsCommand} {w.fix.manual}
          </p>
          <Snippet text={lines} />
        </>
      )}
      {commands.length > 0 && <p>{w.fix.commands}</p>}
      {commands.map((command) => (
        <Snippet key={command} text={command} />
      ))}
    </div>
  );
}

/** Lines with a health check. Only the owner knows whether the image has its command, so they can be edited first. */
function SuggestedLines({ suggested }: { suggested: string }): JSX.Element {
  const { session, w } = useRehearsal();
  const [lines, setLines] = useState(suggested.trimEnd());
  const [hasFailed, setFailed] = useState(false);
  const add = async (): Promise<void> => {
    const { withLines } = await import('../model/project/add-lines.ts');
    const { fileName: name, stack } = session.draft.value;
    const text = withLines(stack, lines);
    setFailed(text === undefined);
    if (text !== undefined) session.applyFix({ files: [{ name, text }] });
  };
  return (
    <>
      <label>
        <span>{suggested.includes('test: COMMAND') ? w.fix.needsCommand : w.fix.review}</span>
        <textarea
          class="mono"
          rows={lines.split('\n').length}
          wrap="off"
          spellcheck={false}
          value={lines}
          onInput={({ currentTarget }) => setLines(currentTarget.value)}
        />
      </label>
      {hasFailed && <p role="alert">{w.fix.notMerged}</p>}
      <button
        type="button"
        class="btn s primary"
        disabled={lines.includes('test: COMMAND') || session.outdated.value !== undefined}
        onClick={() => void add()}
      >
        {w.fix.add}
      </button>
    </>
  );
}
