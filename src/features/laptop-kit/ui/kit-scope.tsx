import { h } from 'preact';
import { shownLine } from '../../../lessons/model/actions.ts';
import { placeName } from '../../../lessons/model/places.ts';
import { CommandWords } from '../../../ui/controls/CommandWords.tsx';
import { Output } from '../../../ui/lesson/text/figures.tsx';
import { ListingText } from '../../../ui/lesson/text/ListingText.tsx';
import type { TextScope } from '../../../ui/lesson/text/scope.ts';
import { withSubstitutes } from '../model/images.ts';
import { KitQuestion } from './KitQuestion.tsx';
import * as css from './kit.module.css';

/**
 * How a lesson's text differs beside the kit: commands are there to be copied, outputs have the kit's images, and nothing
 * waits for a goal.
 *
 * @param lessonPage the page to which its links are relative
 */
export const kitScope = (lessonPage: URL): Pick<TextScope, 'link' | 'override'> => ({
  link: (href) => ({
    href: href.startsWith('.') ? new URL(href, lessonPage).href.slice(lessonPage.origin.length) : href,
  }),
  override: (node, scope) => {
    const { lesson, step, locale, host, references } = scope;
    if (node.type === 'output')
      return <Output node={node} scope={{ ...scope, ...withSubstitutes(references && { references }) }} />;
    if (node.type === 'prediction')
      return (
        <KitQuestion question={lesson!.steps.find(({ id }) => id === step)!.predictions![node.id]!} locale={locale} />
      );
    if (node.type !== 'command' && node.type !== 'listing') return undefined;
    const isCommand = node.type === 'command';
    const caption = isCommand ? placeName(node.host ?? host!)[locale] : node.file;
    return (
      <figure class={css.kitBlock} data-copyable="">
        {caption !== undefined && <figcaption class="mono">{caption}</figcaption>}
        {isCommand ? (
          h('pre', {}, h('code', {}, <CommandWords line={shownLine(node.line)} />))
        ) : (
          <ListingText node={node} />
        )}
      </figure>
    );
  },
});
