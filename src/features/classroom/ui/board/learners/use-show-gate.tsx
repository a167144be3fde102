import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { linesFromText } from '../../../../../sharing/index.ts';
import { ownValuesInLab, type OwnValue } from '../../../../../sharing/private/index.ts';
import { Dialog } from '../../../../../ui/controls/Dialog.tsx';
import { loadLesson } from '../../../../../ui/lab/start/load-lesson.ts';
import { unconfirmed } from '../../../../../ui/sharing/confirmed-values.ts';
import { ValuesGate } from '../../../../../ui/sharing/ValuesGate.tsx';
import type { Locale } from '../../../../../ui/words/index.ts';
import { secretWords } from '../../../../../ui/words/sections/secret.ts';
import { sharingWords } from '../../../../../ui/words/sections/sharing.ts';
import { classWords } from '../../../words/index.ts';
import type { BoardState } from '../../state/board.ts';
import { problemText } from '../../state/use-request.ts';

interface ShowGate {
  /** @param lesson the ID of the learner's lesson, whose values don't count */
  readonly show: (learner: string, lesson: string | undefined) => void;
  readonly dialog: JSX.Element | undefined;
}

async function valuesOf(board: BoardState, learner: string, lesson: string | undefined): Promise<OwnValue[]> {
  const [{ header, parts }, supplied] = await Promise.all([
    board.labOf(learner, 0),
    lesson ? loadLesson(lesson) : undefined,
  ]);
  const lines = parts.flatMap((part) => linesFromText(part.lines, part.since, part.first));
  return unconfirmed()(ownValuesInLab({ header, lines }, supplied));
}

/** Shows a learner's cluster to the whole class. The teacher first sees the values that the learner has brought in. */
export function useShowGate(locale: Locale, board: BoardState): ShowGate {
  const [w, { secrets, secretsText }] = [classWords[locale], sharingWords[locale]];
  const [held, setHeld] = useState<{ learner: string; found: OwnValue[] } | { problem: string }>();
  const look = (learner: string): void => {
    void board.act({ type: 'look', learner });
    setHeld(undefined);
  };
  const show: ShowGate['show'] = (learner, lesson) =>
    void valuesOf(board, learner, lesson).then(
      (found) => (found.length === 0 ? look(learner) : setHeld({ learner, found })),
      (error: unknown) => setHeld({ problem: problemText(error, locale) }),
    );
  const advice = `${secretsText} ${secretWords[locale].doNotShare}`;
  const dialog = held && (
    <Dialog locale={locale} title={w.showToAll} onClose={() => setHeld(undefined)}>
      {'problem' in held ? (
        <p role="alert">{held.problem}</p>
      ) : (
        <ValuesGate {...{ locale, advice }} found={held.found} title={secrets}>
          {() => (
            <button type="button" class="btn primary" onClick={() => look(held.learner)}>
              {w.showToAll}
            </button>
          )}
        </ValuesGate>
      )}
    </Dialog>
  );
  return { show, dialog };
}
