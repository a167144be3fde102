import type { ComponentChildren, JSX } from 'preact';
import { allNodes, type StepDocument } from '../../../lessons/model/document.ts';
import { asCommand } from '../../../lessons/model/actions.ts';
import { hasDrills } from '../../../lessons/model/drills.ts';
import type { Lesson, Step } from '../../../lessons/model/schema.ts';
import { richText } from '../../controls/RichText.tsx';
import { conditions } from '../../words/conditions.ts';
import { recallWords } from '../../words/sections/recall.ts';
import { Prose } from '../text/Prose.tsx';
import type { TextScope } from '../text/scope.ts';
import * as lessonTextCss from '../text/lesson-text.module.css';

/** What a page adds to a step. */
export interface StepDetails {
  /** The ID by which addresses lead to it. */
  readonly anchor?: string;
  /** The lab's controls that the course hasn't introduced yet. */
  readonly hides?: readonly string[];
  /** The titles of the lessons that its drills link to. */
  readonly titles?: Record<string, string>;
  readonly aboveTitle?: ComponentChildren;
  readonly belowTitle?: ComponentChildren;
}

interface Props extends StepDetails {
  step: Step;
  text: Pick<StepDocument, 'body' | 'afterwards'> | undefined;
  scope: TextScope & { readonly lesson: Lesson };
}

/** A step with its goal. The document has all of them, and step-sections.ts marks which are shown and solved. */
export function StepText(props: Props): JSX.Element {
  const { step, text, anchor, hides = [], titles = {}, aboveTitle, belowTitle } = props;
  const { lesson, locale, host, live } = props.scope;
  const { id, title, checks } = step;
  const { body = [], afterwards = [] } = text ?? {};
  // A step opens on the terminal of its first command.
  const isOnOneHost = allNodes([...body, ...afterwards]).every(
    (node) => node.type !== 'command' || ((node.host ?? host) === host && !node.choosesHost),
  );
  const scope = { ...props.scope, step: id, isOnOneHost };
  const hasCommands = step.solution.some((action) => asCommand(lesson, action));
  const words = conditions(checks, locale);
  // Where the author has written no goal, it's the title, and the checks say more than that.
  const goal = step.goal[locale] === title[locale] ? words.join(' · ') : step.goal[locale];
  return (
    <section
      class={lessonTextCss.step}
      id={anchor}
      data-step={id}
      data-now={id === lesson.steps[0]!.id ? '' : undefined}
      data-hides={hides.join(' ') || undefined}
      aria-labelledby={`${id}-title`}
    >
      {aboveTitle}
      <h2 id={`${id}-title`}>{richText(title[locale])}</h2>
      {belowTitle}
      <Prose nodes={body} scope={scope} />
      {text && step.own && !lesson.project && (
        <p class="mute">{recallWords[locale][hasCommands ? 'own' : 'ownWithoutCommands']}</p>
      )}
      {live?.({ name: 'GoalBox', props: { locale, step: id, goal: checks.length > 0 ? goal : undefined } })}
      {hasDrills(step) && live?.({ name: 'DrillBox', props: { locale, step: id, words, titles } })}
      {afterwards.length > 0 && (
        <div class={lessonTextCss.afterwards}>
          <Prose nodes={afterwards} scope={scope} />
        </div>
      )}
    </section>
  );
}
