import type { JSX } from 'preact';
import type { ExperimentNode } from '../../lessons/model/document.ts';
import { richText } from '../controls/RichText.tsx';
import { placeQuery } from '../offline/protocol.ts';
import type { Locale } from '../words/index.ts';
import { ExperimentAnswer, type CardData } from './ExperimentCard.tsx';
import { ResultTable } from './ResultTable.tsx';
import * as css from './card.module.css';

/** An experiment in place, on a page that has no lab to open it over. Its frame sets its own height. */
export function ExperimentFigure(props: { node: ExperimentNode; data: CardData; locale: Locale }): JSX.Element {
  const { node, data, locale } = props;
  return (
    <figure class={css.experimentFigure}>
      <figcaption>
        <b>{node.title}</b> {richText(node.question)}
      </figcaption>
      <iframe class="needs-js" title={node.title} loading="lazy" src={`${data.href}?${placeQuery}=page&height=auto`} />
      <div class={css.still}>
        <div dangerouslySetInnerHTML={{ __html: data.still! }} />
        <ResultTable experiment={data.table} locale={locale} />
      </div>
      <ExperimentAnswer answer={node.answer} locale={locale} />
    </figure>
  );
}
