import { useMemo, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Locale } from '../../../../../ui/words/index.ts';
import type { LearnerRow } from '../../../model/protocol.ts';
import { classWords } from '../../../words/index.ts';
import type { BoardState } from '../../state/board.ts';
import { maxHintLength, suggestedHints } from './suggested-hints.ts';
import { useLessonContent } from '../use-lesson-content.ts';
import * as formsCss from '../../../../../ui/controls/forms.module.css';
import * as css from './learner-panel.module.css';

interface Props {
  readonly locale: Locale;
  readonly board: BoardState;
  readonly row: LearnerRow;
  /** The ID of the learner's lesson, if it's one of the course's. */
  readonly lesson: string | undefined;
  /** Everyone who has yet to meet the same condition, this learner included. */
  readonly alike: readonly LearnerRow[];
}

/** Sends a hint. The suggestion follows the learner from step to step, but never replaces what the teacher has typed. */
export function HintBox({ locale, board, row, lesson, alike }: Props): JSX.Element {
  const w = classWords[locale];
  const content = useLessonContent(lesson);
  const step = content?.steps.find(({ id }) => id === row.standing?.step);
  const suggestions = useMemo(
    () => (content && step ? suggestedHints(content, step, locale) : []),
    [content, step, locale],
  );
  const [draft, setDraft] = useState<string>();
  const [picked, setPicked] = useState<string>();
  const [status, setStatus] = useState<{ text: string; isSent: boolean }>();
  const text = draft ?? (suggestions.find((each) => each.text === picked) ?? suggestions[0])?.text ?? '';
  const isEmpty = text.trim() === '';
  const isShared = alike.length > 1;
  const pick = (suggestion: string): void => {
    setPicked(suggestion);
    setDraft(undefined);
  };
  const send = async (to: readonly LearnerRow[]): Promise<void> => {
    if (isEmpty) return;
    setStatus(undefined);
    const ids = to.map(({ id }) => id);
    setStatus({ text, isSent: await board.act({ type: 'hint', text: text.trim() }, ids) });
  };
  return (
    <div class={`${css.hintBox} ${formsCss.fields} ${formsCss.wide}`}>
      <div class={`row ${formsCss.wrapping}`}>
        <label for="hint-text" class="grow">
          {w.hintFor}
        </label>
        {suggestions.map((each) => (
          <button
            type="button"
            class="btn s"
            key={each.level}
            aria-pressed={each.text === text}
            onClick={() => pick(each.text)}
          >
            {w.suggestions[each.level]}
          </button>
        ))}
      </div>
      <textarea
        id="hint-text"
        rows={3}
        maxLength={maxHintLength}
        value={text}
        onInput={(event) => setDraft(event.currentTarget.value)}
      />
      <div class={`row ${formsCss.wrapping}`}>
        <small class="grow">
          {isShared && fill(w.heldAlike, { n: alike.length })}{' '}
          <b role="status">{status?.text === text && (status.isSent ? w.sent : w.unsent)}</b>
        </small>
        {/* This one comes and goes, so it's first: the other button must not move from under the pointer. */}
        {isShared && (
          <button type="button" class="btn s" aria-disabled={isEmpty} onClick={() => void send(alike)}>
            {fill(w.hintToAll, { n: alike.length })}
          </button>
        )}
        <button type="button" class="btn s primary" aria-disabled={isEmpty} onClick={() => void send([row])}>
          <span class="clip">{fill(w.hintTo, { name: row.name })}</span>
        </button>
      </div>
    </div>
  );
}
