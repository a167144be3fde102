import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { linesFromText } from '../../../../../sharing/index.ts';
import { secretsInLab, type FoundSecret } from '../../../../../sharing/secrets/index.ts';
import { Dialog } from '../../../../../ui/controls/Dialog.tsx';
import { loadLesson } from '../../../../../ui/lab/start/load-lesson.ts';
import { SecretsGate } from '../../../../../ui/sharing/SecretsGate.tsx';
import type { Locale } from '../../../../../ui/words/index.ts';
import { secretWords } from '../../../../../ui/words/sections/secret.ts';
import { sharingWords } from '../../../../../ui/words/sections/sharing.ts';
import { classWords } from '../../../words/index.ts';
import type { BoardState } from '../../state/board.ts';
import { problemText } from '../../state/use-request.ts';

interface ShowGate {
  /** @param lesson the ID of the learner's lesson, whose own secrets don't count */
  readonly show: (learner: string, lesson: string | undefined) => void;
  readonly dialog: JSX.Element | undefined;
}

async function secretsOf(board: BoardState, learner: string, lesson: string | undefined): Promise<FoundSecret[]> {
  const [{ header, parts }, supplied] = await Promise.all([board.labOf(learner, 0), lesson && loadLesson(lesson)]);
  const lines = parts.flatMap((part) => linesFromText(part.lines, part.since, part.first));
  return secretsInLab({ header, lines }, supplied);
}

/** Shows a learner's cluster to the whole class. If it has secrets, the teacher first sees where they are. */
export function useShowGate(locale: Locale, board: BoardState): ShowGate {
  const [w, { secrets, secretsText }] = [classWords[locale], sharingWords[locale]];
  const [held, setHeld] = useState<{ learner: string; found: FoundSecret[] } | { problem: string }>();
  const look = (learner: string): void => {
    void board.act({ type: 'look', learner });
    setHeld(undefined);
  };
  const show: ShowGate['show'] = (learner, lesson) =>
    void secretsOf(board, learner, lesson).then(
      (found) => (found.length === 0 ? look(learner) : setHeld({ learner, found })),
      (error: unknown) => setHeld({ problem: problemText(error, locale) }),
    );
  const advice = `${secretsText} ${secretWords[locale].doNotShare}`;
  const dialog = held && (
    <Dialog locale={locale} title={w.showToAll} onClose={() => setHeld(undefined)}>
      {'problem' in held ? (
        <p role="alert">{held.problem}</p>
      ) : (
        <SecretsGate {...{ locale, advice }} found={held.found} title={secrets}>
          {() => (
            <button type="button" class="btn primary" onClick={() => look(held.learner)}>
              {w.showToAll}
            </button>
          )}
        </SecretsGate>
      )}
    </Dialog>
  );
  return { show, dialog };
}
