import type { JSX, TargetedMouseEvent } from 'preact';
import { fill } from '../../../../ui/words/index.ts';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { ActionsField } from './ActionsField.tsx';
import { sampleOf } from './check-choices.ts';
import { CheckForm } from './CheckForm.tsx';
import { withCheck, withQuestion } from './goal-edits.ts';
import { moved, objects, type Json } from './json-edits.ts';
import { TextField, type Form } from './Field.tsx';
import * as boxCss from '../../../../ui/controls/box.module.css';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as css from '../workshop.module.css';

/** A step of the exercise, with its conditions, its question, its hint and its solution. */
export function StepForm({ form, step, i, count }: { form: Form; step: Json; i: number; count: number }): JSX.Element {
  const { w, change } = form;
  const field = (name: string): { form: Form; path: (string | number)[]; place: string; value: unknown } => ({
    form,
    path: ['steps', i, name],
    place: `steps[${i}].${name}`,
    value: step[name],
  });
  const { newQuestion: question, newOptions: options, newReason: reason } = w.example;
  const addCheck = (): void => change(['steps', i], withCheck(step, sampleOf('service.running', form.hosts)));
  const addQuestion = (): void => change(['steps', i], withQuestion(step, { question, options, answer: 'a', reason }));
  const move = (to: number, { currentTarget }: TargetedMouseEvent<HTMLElement>): void => {
    if (to < 0 || to >= count) return;
    change(['steps'], moved(form.draft['steps'] as unknown[], i, to));
    // The steps trade their forms, so the focus follows the step to the same button of the other form.
    const buttons = document.querySelectorAll<HTMLElement>(
      `.${css.form} [data-move=${currentTarget.dataset['move']!}]`,
    );
    buttons[to]?.focus();
  };
  return (
    <section class={boxCss.box} aria-label={fill(w.step, { n: i + 1 })}>
      <header>
        <h2>{fill(w.step, { n: i + 1 })}</h2>
        <span class="grow" />
        {count > 1 &&
          (['up', 'down'] as const).map((way) => {
            const to = way === 'up' ? i - 1 : i + 1;
            const label = fill(w.moveStep[way], { n: i + 1 });
            return (
              <button
                key={way}
                type="button"
                class="btn icon s quiet"
                data-move={way}
                title={label}
                aria-label={label}
                aria-disabled={to < 0 || to >= count}
                onClick={(event) => move(to, event)}
              >
                <Icon name={way} />
              </button>
            );
          })}
      </header>
      <div class={`${boxCss.inside} ${formsCss.fields}`}>
        <TextField {...field('title')} label={w.title} />
        <TextField {...field('text')} label={w.text} note={w.textHint} rows={4} />
        <h3>{w.checks}</h3>
        {objects(step['checks']).map((_, n) => (
          <CheckForm key={n} {...{ form, step, i, n }} />
        ))}
        <div class="row">
          <button type="button" class="btn s" onClick={addCheck}>
            {w.addCheck}
          </button>
          <button type="button" class="btn s" onClick={addQuestion}>
            {w.addQuestion}
          </button>
        </div>
        {step['unaided'] !== true && <TextField {...field('hint')} label={w.hint} rows={2} />}
        <label class={formsCss.tick}>
          <input
            type="checkbox"
            checked={step['unaided'] === true}
            onChange={(event) => change(['steps', i, 'unaided'], event.currentTarget.checked || undefined)}
          />
          <span>{w.noHint}</span>
        </label>
        <ActionsField {...field('solution')} label={w.solution} note={w.solutionHint} rows={3} />
        {count > 1 && (
          <button type="button" class="btn s quiet" onClick={() => change(['steps', i], undefined)}>
            {fill(w.removeStep, { n: i + 1 })}
          </button>
        )}
      </div>
    </section>
  );
}
