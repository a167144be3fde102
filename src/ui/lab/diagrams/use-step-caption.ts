import { useEffect, useReducer } from 'preact/hooks';
import { hasOpenQuestion } from '../../lesson/goal/open-questions.ts';
import type { LabPage } from '../lab-page.ts';
import type { Picture } from '../map/model/picture.ts';

/**
 * The step's own sentence for a picture of the present, if it has one that may be shown.
 * @param picture undefined unless it's complete, and the one that the step's author has chosen
 */
export function useStepCaption(page: LabPage, picture: Picture | undefined): string | undefined {
  const { step, command } = page.diagrams;
  useAnswers(step?.captions !== undefined);
  if (!picture || !step?.captions) return undefined;
  const current = page.lesson!.resultsOf(step.id)?.caption;
  if (!current || hasOpenQuestion(page)) return undefined;
  // A request changes nothing in the cluster, but the picture is then about it.
  const { at = 0 } = command.value ?? {};
  const isAboutRequest = picture.question?.question.about === 'request' || (picture.event?.at ?? -1) >= at;
  if (at > current.since && isAboutRequest) return undefined;
  return step.captions.find(({ id }) => id === current.id)?.text[page.locale];
}

/** Draws again after an answer to an `<Explain>`, which only its controls know of. */
function useAnswers(isNeeded: boolean): void {
  const [, redraw] = useReducer<number, Event>((count) => count + 1, 0);
  useEffect(() => {
    if (!isNeeded) return undefined;
    const listening = new AbortController();
    for (const type of ['change', 'toggle'])
      document.addEventListener(type, redraw, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [isNeeded]);
}
