import { effect } from '@preact/signals';
import type { LabPage } from '../../lab/lab-page.ts';

/** `Explain.tsx` names its options `explain/STEP/ID`. */
const options = 'input[name^="explain/"]';

/**
 * Saves the first answer to each `<Explain>`, and shows it again when the learner returns.
 * @returns a function that stops it
 */
export function keepExplainAnswers({ lesson }: LabPage): () => void {
  if (!lesson) return () => undefined;
  const { progress } = lesson;
  const save = ({ name, value }: HTMLInputElement): void => {
    const [, step, id] = name.split('/');
    if (progress.current.explains?.[`${step}/${id}`] === undefined) progress.explain(step!, id!, value);
  };
  const onChange = ({ target }: Event): void => {
    if (target instanceof HTMLInputElement && target.matches(options)) save(target);
  };
  const catchUp = (): void => {
    const inputs = [...document.querySelectorAll<HTMLInputElement>(options)];
    // On a slow connection, an answer can be chosen before this script runs.
    const chosen = inputs.filter(({ checked }) => checked);
    chosen.forEach(save);
    for (const input of inputs.filter(({ name }) => !chosen.some((each) => each.name === name)))
      if (progress.current.explains?.[input.name.replace('explain/', '')] === input.value) input.checked = true;
  };
  document.addEventListener('change', onChange);
  const stop = effect(() => {
    void lesson.shownStep;
    // An embed has yet to draw the step.
    const frame = requestAnimationFrame(catchUp);
    return () => cancelAnimationFrame(frame);
  });
  return () => {
    stop();
    document.removeEventListener('change', onChange);
  };
}
