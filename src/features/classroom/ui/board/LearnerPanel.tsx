import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { LearnerRow } from '../../model/protocol.ts';
import { hintAsMessage } from '../../../../lessons/model/hints.ts';
import type { BoardState } from '../state/board.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import type { ClassWords } from '../../words/index.ts';
import { richText } from '../../../../ui/controls/RichText.tsx';
import { loadLesson } from '../../../../ui/lab/load-lesson.ts';
import { MirrorView } from './MirrorView.tsx';
import { ShowButton } from './ShowButton.tsx';

interface Props {
  readonly w: ClassWords;
  readonly locale: Locale;
  readonly board: BoardState;
  readonly row: LearnerRow;
  /** All learners who are stuck on the same condition, this one included. */
  readonly alike: readonly LearnerRow[];
  readonly onRemove: () => void;
  readonly onClose: () => void;
}

/** One learner: their cluster live, the condition that they are stuck on, and the teacher's ways to help. */
export function LearnerPanel({ w, locale, board, row, alike, onRemove, onClose }: Props): JSX.Element {
  const { id, name, standing, agreed } = row;
  const [hint, setHint] = useState('');
  const [asked, setAsked] = useState(false);
  const [sent, setSent] = useState(false);
  // Propose the lesson's own hint for the step as the text to send.
  useEffect(() => {
    void loadLesson(standing?.lesson ?? '').then((lesson) => {
      const step = lesson?.steps.find((each) => each.id === standing?.step);
      if (step) setHint(hintAsMessage(step.hint[locale]));
    });
  }, [standing?.lesson, standing?.step, locale]);
  const send = async (to: readonly LearnerRow[]): Promise<void> => {
    if (hint.trim() === '') return;
    const names = to.map((learner) => learner.id);
    setSent(await board.act({ type: 'hint', text: hint.trim() }, names));
  };
  return (
    <aside class="panel" aria-label={fill(w.clusterOf, { name })}>
      <header class="row">
        <h2 class="grow">{fill(w.clusterOf, { name })}</h2>
        <button type="button" class="btn s" onClick={onClose}>
          {w.dismiss}
        </button>
      </header>
      {standing?.unmet && <p>{richText(standing.unmet.text[locale])}</p>}
      <MirrorView
        {...{ name, w, locale }}
        ask={(from, lab) => board.labOf(id, from, lab)}
        every={1000}
        onInput={agreed ? (terminal, keys) => void board.typeAlong(id, terminal, keys) : undefined}
      />
      <label class="fields wide">
        <span>{w.hintFor}</span>
        <textarea
          rows={2}
          maxLength={2000}
          value={hint}
          onInput={(event) => {
            setHint(event.currentTarget.value);
            setSent(false);
          }}
        />
      </label>
      <div class="row">
        <button type="button" class="btn s primary" onClick={() => void send([row])}>
          {fill(w.hintTo, { name })}
        </button>
        {alike.length > 1 && (
          <button type="button" class="btn s" onClick={() => void send(alike)}>
            {fill(w.hintToAll, { n: alike.length })}
          </button>
        )}
        <span role="status">{sent && w.sent}</span>
      </div>
      <div class="row">
        {!agreed && (
          <button
            type="button"
            class="btn s"
            onClick={() => {
              setAsked(true);
              void board.act({ type: 'ask' }, [id]);
            }}
          >
            {asked ? w.askAgain : w.askToType}
          </button>
        )}
        <ShowButton {...{ w, board }} learner={id} word={w.showToAll} />
      </div>
      <footer>
        <button type="button" class="btn s danger" onClick={onRemove}>
          {w.remove}
        </button>
      </footer>
    </aside>
  );
}
