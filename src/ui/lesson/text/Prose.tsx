import { h, type ComponentChild, type JSX } from 'preact';
import { hasBlanks } from '../../../lessons/model/blanks.ts';
import type { CommandNode, DocumentNode, ElementNode, TermNode } from '../../../lessons/model/document.ts';
import { CommandWords } from '../../controls/CommandWords.tsx';
import { richText } from '../../controls/RichText.tsx';
import { ExperimentCard } from '../../experiment/ExperimentCard.tsx';
import { commonWords } from '../../words/sections/common.ts';
import { Blanks } from './Blanks.tsx';
import { CommandBlock } from './CommandBlock.tsx';
import { Explain } from './Explain.tsx';
import { Listing, Output } from './figures.tsx';
import type { TextScope } from './scope.ts';
import * as lessonTextCss from './lesson-text.module.css';
import * as css from './prose.module.css';

/** Draws the nodes of a lesson's text, wherever it's read. */
export function Prose({ nodes, scope }: { nodes: readonly DocumentNode[]; scope: TextScope }): JSX.Element {
  return (
    <>{nodes.map((node) => (typeof node === 'string' ? node : (scope.override?.(node, scope) ?? draw(node, scope))))}</>
  );
}

function draw(node: Exclude<DocumentNode, string>, scope: TextScope): ComponentChild {
  const { locale, step = '' } = scope;
  const t = commonWords[locale];
  const content = 'children' in node && node.children.length > 0 && <Prose nodes={node.children} scope={scope} />;
  switch (node.type) {
    case 'element':
      return drawElement(node, content, scope);
    case 'command':
    case 'listing': {
      const whole = node.type === 'command' ? <Command {...{ node, scope }} /> : <Listing {...{ node, scope }} />;
      // Without a lab, nothing would answer a wrong value.
      return scope.live && hasBlanks(node) ? <Blanks {...{ node, scope }}>{whole}</Blanks> : whole;
    }
    case 'output':
      return <Output node={node} scope={scope} />;
    case 'prediction':
      return drawPrediction(node.id, scope);
    case 'term':
      return drawTerm(node, content, scope);
    case 'explain':
      return <Explain {...{ node, step, t }}>{content}</Explain>;
    case 'experiment': {
      const data = scope.references?.experiments?.[locale]?.[node.id];
      return <ExperimentCard {...{ node, data, locale }} hasLab={scope.live !== undefined} />;
    }
    case 'note':
      return (
        <div class={node.kind === 'careful' ? `${css.callout} ${css.careful}` : css.callout} role="note">
          <b class={css.kind}>{t[node.kind]}</b>
          <div>{content}</div>
        </div>
      );
    case 'folded':
      return (
        <details class={css.callout} data-kind={node.kind}>
          <summary>{richText(node.summary ?? t[node.kind === 'solution' ? 'solutionTitle' : node.kind])}</summary>
          {content}
        </details>
      );
  }
}

function drawElement(node: ElementNode, content: ComponentChild, { link, live }: TextScope): ComponentChild {
  const { tag, attributes = {}, children } = node;
  if (tag === 'code' && children.every((each) => typeof each === 'string'))
    return h('code', {}, <CommandWords line={children.join('')} />);
  // A button opens an address in the lab's browser.
  if (tag === 'button' && !live) return content;
  const linked = tag === 'a' && link ? link(attributes['href'] ?? '') : {};
  if (!linked) return content;
  const element = h(tag, { ...attributes, ...linked }, content);
  // A wide table scrolls sideways, so the keyboard must be able to reach it.
  return tag === 'table' ? h('div', { class: lessonTextCss.tableFrame, role: 'group', tabIndex: 0 }, element) : element;
}

function Command({ node: { line, host }, scope }: { node: CommandNode; scope: TextScope }): JSX.Element {
  const { locale, step = '', isOnOneHost, references } = scope;
  const fails = references?.failing?.includes(`${step}/${line}`) ?? false;
  return <CommandBlock {...{ line, locale, fails }} host={host ?? scope.host!} namesHost={!isOnOneHost} />;
}

function drawPrediction(id: string, { lesson, locale, step = '', live }: TextScope): ComponentChild {
  const asked = lesson?.steps.find((each) => each.id === step)?.predictions?.[id];
  if (!asked) return null;
  const options = Object.entries(asked.options).map(([option, text]) => ({ id: option, text: text[locale] }));
  return live?.({ name: 'PredictBox', props: { locale, step, id, options, question: asked.question[locale] } });
}

/** Screen readers read a term's meaning with its link, and a click shows it in place (meanings.ts). */
function drawTerm({ id }: TermNode, content: ComponentChild, scope: TextScope): ComponentChild {
  const { glossary, references, locale } = scope;
  const address = glossary && `${glossary}#${id}`;
  return (
    <dfn>
      <a href={address ?? `#means-${id}`} aria-describedby={`means-${id}`}>
        {content}
      </a>
      <span class={css.means} popover="manual">
        <span id={`means-${id}`}>{richText(references?.terms[id]?.[locale] ?? '')}</span>{' '}
        {address && <a href={address}>{commonWords[locale].glossary}</a>}
      </span>
    </dfn>
  );
}
