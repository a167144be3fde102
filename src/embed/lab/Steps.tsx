import type { JSX } from 'preact';
import { messages, type Locale } from '../../site/words/index.ts';
import { condition } from '../../site/words/conditions/index.ts';
import type { Exercise } from '../../lessons/exercise/index.ts';
import { firstHost } from '../../lessons/actions.ts';
import { CommandBlock } from '../../site/components/lesson/CommandBlock.tsx';
import { GoalBox } from '../../site/components/lesson/GoalBox.tsx';
import { Icon } from '../../site/components/icons.tsx';
import { richText } from '../../site/components/RichText.tsx';
import type { Words } from '../words.ts';
import { blocksOf } from './markup.ts';
import type { LessonRunner } from '../../client/lesson-runner.ts';
import { useLesson } from '../../site/components/lab/context.tsx';

/**
 * All steps with their texts and goals. As on a lesson's page, the document contains each of them, and `data-now` marks
 * the one that is shown.
 */
export function Steps(props: { exercise: Exercise; locale: Locale; w: Words }): JSX.Element {
  const { exercise, locale, w } = props;
  const runner = useLesson()!;
  const { steps } = exercise.lesson;
  // A lab without a task has a single step, whose title is already in the line above.
  const isFree = steps.length === 1 && steps[0]!.checks.length === 0 && exercise.texts.size === 0;
  return (
    <div class={isFree ? 'vh' : 'steps-side'}>
      {steps.length > 1 && <StepChoice runner={runner} w={w} />}
      {steps.map((step) => (
        <section
          key={step.id}
          class="step"
          data-step={step.id}
          data-now={step.id === runner.shownStep ? '' : undefined}
          aria-labelledby={`${step.id}-title`}
          lang={exercise.lang}
        >
          <h2 id={`${step.id}-title`}>{richText(step.title[locale])}</h2>
          <Prose text={exercise.texts.get(step.id)?.[locale] ?? ''} host={firstHost(exercise.lesson)} locale={locale} />
          {step.checks.length > 0 && (
            <GoalBox
              locale={locale}
              step={step.id}
              goal={step.goal[locale] === step.title[locale] ? '' : step.goal[locale]}
              checks={step.checks.map((check) => exercise.words.get(check.name)?.[locale] ?? condition(check, locale))}
            />
          )}
        </section>
      ))}
    </div>
  );
}

function StepChoice({ runner, w }: { runner: LessonRunner; w: Words }): JSX.Element {
  const { steps } = runner.lesson;
  const at = runner.indexOf(runner.shownStep);
  const solved = runner.resultsOf(runner.shownStep)?.met === true;
  return (
    <div class="row step-choice">
      <button
        type="button"
        class="btn icon s quiet"
        aria-label={w.previous}
        aria-disabled={at <= 0}
        onClick={() => runner.previous()}
      >
        <Icon name="back" size={14} />
      </button>
      <span class="num faint grow">
        {at + 1} / {steps.length}
      </span>
      <button
        type="button"
        class={`btn icon s ${solved ? 'primary' : 'quiet'}`}
        aria-label={w.next}
        aria-disabled={at >= steps.length - 1}
        onClick={() => runner.next()}
      >
        <Icon name="next" size={14} />
      </button>
    </div>
  );
}

/** The text of a step. A paragraph that consists of code is a command to run. */
function Prose({ text, host, locale }: { text: string; host: string; locale: Locale }): JSX.Element {
  const t = messages(locale);
  return (
    <>
      {blocksOf(text).map((block, i) => {
        if ('items' in block) {
          const List = block.kind;
          return (
            <List key={i} class="points">
              {block.items.map((item, n) => (
                <li key={n}>{richText(item)}</li>
              ))}
            </List>
          );
        }
        return block.kind === 'text' ? (
          <p key={i}>{richText(block.text)}</p>
        ) : (
          <CommandBlock key={`${i} ${t.run}`} host={host} line={block.text} locale={locale} />
        );
      })}
    </>
  );
}
