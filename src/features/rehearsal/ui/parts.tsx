import { useState } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import type { ServiceChange } from '../model/index.ts';
import type { ListedFinding } from './state/findings.ts';
import { pageAddress } from '../../../ui/layout/site-root.ts';
import { fill, lookUp } from '../../../ui/words/index.ts';
import { copyText } from '../../../ui/controls/clipboard.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { useRehearsal } from './context.ts';
import * as badgeCss from '../../../ui/controls/badge.module.css';
import * as boxCss from '../../../ui/controls/box.module.css';
import * as css from './parts.module.css';
import * as rehearsalReportCss from './rehearsal-report.module.css';

/* Small pieces that several parts of the page use. */

/** A service's number in the palette. */
export function colorOf(changes: readonly ServiceChange[], service: string): number {
  const position = changes.findIndex((each) => each.service === service);
  return (Math.max(position, 0) % 8) + 1;
}

/** Gives an element a service's colors, as `--color` and `--tint`. */
export function colorsOf(changes: readonly ServiceChange[], service: string): Record<string, string> {
  const color = `--svc-${colorOf(changes, service)}`;
  return { '--color': `var(${color})`, '--tint': `var(${color}-tint)` };
}

export function ServiceName({ changes, service }: { changes: readonly ServiceChange[]; service: string }): JSX.Element {
  return (
    <span class={rehearsalReportCss.serviceName} style={colorsOf(changes, service)}>
      {service}
    </span>
  );
}

/** A finding's number, or the sign of a risk. Errors are round and warnings square, so that color isn't the only difference. */
export function Pin({ finding, number }: ListedFinding): JSX.Element {
  const { w } = useRehearsal();
  const label = fill(w.severities[finding.severity], { n: number ?? '' }).trim();
  return (
    <span
      class={number === undefined ? css.riskMark : `${css.number} ${finding.severity === 'warning' ? css.warning : ''}`}
      role="img"
      aria-label={label}
    >
      {number}
    </span>
  );
}

export function LineLink({ line }: { line: number }): JSX.Element {
  const { session, w } = useRehearsal();
  return (
    <button type="button" class={css.lineLink} onClick={() => session.showLine(line)}>
      {fill(w.line, { n: line })}
    </button>
  );
}

/** A link to a lesson's step, as in `volumes#pin`. It opens a new tab, because this one can't keep a folder or a password. */
export function LessonLink({
  lesson = '',
  isAfterText,
}: {
  lesson: string | undefined;
  isAfterText: boolean;
}): JSX.Element | null {
  const { w, titles } = useRehearsal();
  const [id = '', step] = lesson.split('#');
  const title = lookUp(titles, id);
  if (title === undefined) return null;
  return (
    <>
      {isAfterText && ' · '}
      <a href={pageAddress(`${id}/${step === undefined ? '' : `#${step}`}`)} target="_blank" rel="noreferrer">
        {fill(w.lesson, { title })}
      </a>
    </>
  );
}

/** A command or some lines of a file, with a Copy button. */
export function Snippet({ text }: { text: string }): JSX.Element {
  const { w } = useRehearsal();
  const [isCopied, setCopied] = useState(false);
  return (
    <div class={css.snippet}>
      <pre>{text}</pre>
      <button type="button" class="btn s quiet" onClick={() => void copyText(text).then(setCopied)}>
        <Icon name={isCopied ? 'check' : 'copy'} size={14} />
        {isCopied ? w.copied : w.copy}
      </button>
    </div>
  );
}

/** A section of the report that starts collapsed. */
export function Folded(props: {
  title: string;
  count?: number;
  onToggle?: () => void;
  about: string;
  children: ComponentChildren;
}): JSX.Element {
  const { title, count, about, onToggle, children } = props;
  return (
    <details class={boxCss.box} onToggle={onToggle}>
      <summary>
        <Icon name="next" size={14} />
        <h3>{title}</h3>
        {count !== undefined && <span class={badgeCss.badge}>{count}</span>}
        <span class="clip mute hide-s">{about}</span>
      </summary>
      {children}
    </details>
  );
}
