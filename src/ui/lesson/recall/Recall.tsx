import type { ComponentChildren, JSX } from 'preact';
import { placeName } from '../../../lessons/model/places.ts';
import { Icon } from '../../controls/icons.tsx';
import { RichText } from '../../controls/RichText.tsx';
import type { Edition } from '../../render/edition.ts';
import type { Locale } from '../../words/index.ts';
import { recallWords } from '../../words/sections/recall.ts';
import { Command } from '../text/Prose.tsx';
import type { TextScope } from '../text/scope.ts';
import { recallPrompt } from './recall-prompt.ts';
import type { Usage } from './taught-commands.ts';
import * as css from './recall.module.css';

interface Props {
  usage: Usage;
  line: string;
  locale: Locale;
  /** The host that it runs on. */
  place?: string | undefined;
  children?: ComponentChildren;
}

/** Asks the learner for a command by its effect. A click reveals the command. */
export function Recall({ usage, line, locale, place, children }: Props): JSX.Element {
  const w = recallWords[locale];
  return (
    <details class={css.recall} data-usage={usage.usage}>
      <summary>
        <span class={css.askToType}>
          {w.fromMemory}
          <b class={css.recalled} hidden>
            <Icon name="check" size={12} />
            {w.done}
          </b>
          {place && <span class={css.at}>{place}</span>}
        </span>
        <span class={css.does}>
          <RichText text={recallPrompt(line, usage, locale)} />
        </span>
        <span class={css.show}>{w.show}</span>
      </summary>
      {children}
    </details>
  );
}

/** Asks for the commands that a course has printed often enough. An embed's readers may not have seen them. */
export const recalledIn =
  (course: Edition): NonNullable<TextScope['override']> =>
  (node, scope) => {
    const { lesson, step, locale, host, isOnOneHost } = scope;
    const usage = node.type === 'command' && course.askedBy(lesson!, step, node.line);
    if (!usage) return undefined;
    const place = isOnOneHost ? undefined : placeName(node.host ?? host!)[locale];
    return (
      <Recall {...{ usage, locale, place }} line={node.line}>
        <Command node={node} scope={{ ...scope, isOnOneHost: true }} />
      </Recall>
    );
  };
