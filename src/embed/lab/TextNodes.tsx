import { createContext, h, type ComponentChildren, type JSX, type TargetedMouseEvent } from 'preact';
import { useContext, useId } from 'preact/hooks';
import { firstHost } from '../../lessons/model/actions.ts';
import type { DocumentNode, ElementNode, OutputNode, TermNode } from '../../lessons/model/document.ts';
import { parseInline } from '../../lessons/formats/exercise/markup.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { isHeader } from '../../lessons/model/table.ts';
import { CommandWords } from '../../ui/controls/CommandWords.tsx';
import { useLesson } from '../../ui/lab/context.tsx';
import { CommandBlock } from '../../ui/lesson/text/CommandBlock.tsx';
import { Explain } from '../../ui/lesson/text/Explain.tsx';
import { ListingText } from '../../ui/lesson/text/ListingText.tsx';
import { FoldedLabel } from '../../ui/lesson/text/FoldedLabel.tsx';
import { textOfLine } from '../../lessons/run/shown.ts';
import { OutputLines } from '../../ui/lesson/output/OutputLines.tsx';
import { OutputPointer } from '../../ui/lesson/output/OutputPointer.tsx';
import { PredictBox } from '../../ui/lesson/goal/PredictBox.tsx';
import { richText } from '../../ui/controls/RichText.tsx';
import type { Locale } from '../../ui/words/index.ts';
import { commonWords } from '../../ui/words/sections.ts';
import type { LessonText } from '../../ui/embedded/lesson-text.ts';

/** What the nodes of a text refer to. */
export interface TextScope {
  readonly lesson: Lesson;
  readonly text: LessonText;
  readonly locale: Locale;
  /** The address of the lesson's page on the site, for relative links. A SCORM package has no site. */
  readonly lessonPage: string | undefined;
  /** The step that the nodes belong to; absent for the introduction and the recap. */
  readonly step?: string;
}

const ScopeContext = createContext<TextScope | undefined>(undefined);
const useScope = (): TextScope => useContext(ScopeContext)!;

/** Draws a part of a lesson's text, with the class names that the site's styles expect. */
export function TextNodes({ nodes, scope }: { nodes: readonly DocumentNode[]; scope: TextScope }): JSX.Element {
  return <ScopeContext.Provider value={scope}>{draw(nodes)}</ScopeContext.Provider>;
}

/** Draws a one-line text, such as a goal, which may have links and emphasis besides code. */
export const drawMarkup = (text: string): ComponentChildren => draw(parseInline(text));

const draw = (nodes: readonly DocumentNode[]): ComponentChildren =>
  nodes.map((node, i) => {
    if (typeof node === 'string') return node;
    return node.type === 'element' ? <Markdown key={i} node={node} /> : <Part key={i} node={node} />;
  });

function Markdown({ node: { tag, attributes = {}, children } }: { node: ElementNode }): JSX.Element {
  const [first] = children;
  if (tag === 'code' && children.length === 1 && typeof first === 'string')
    return (
      <code>
        <CommandWords line={first} />
      </code>
    );
  // An embed has no browser pane.
  const address = attributes['data-visit'];
  if (address !== undefined) {
    const code = (
      <code>
        <CommandWords line={address} />
      </code>
    );
    return first === address ? (
      code
    ) : (
      <>
        {draw(children)} ({code})
      </>
    );
  }
  if (tag === 'a') return <Link href={attributes['href'] ?? ''}>{draw(children)}</Link>;
  const element = h(tag, { ...attributes }, children.length > 0 ? draw(children) : undefined);
  // A table scrolls sideways in the narrow column, so the keyboard must be able to reach it.
  return tag === 'table' ? h('div', { class: 'scrolls', tabIndex: 0 }, element) : element;
}

/** A link to a step stays in the lab. Others open a new tab, since leaving the frame's page would end the lab. */
function Link({ href, children }: { href: string; children: ComponentChildren }): JSX.Element {
  const base = useContext(ScopeContext)?.lessonPage;
  const runner = useLesson();
  const step = runner?.lesson.steps.find(({ id }) => href === `#${id}`);
  if (step) {
    const go = (event: Event): void => {
      event.preventDefault();
      runner!.goTo(step.id);
    };
    return (
      <a href={href} onClick={go}>
        {children}
      </a>
    );
  }
  const address = addressOf(href, base);
  if (address === undefined) return <>{children}</>;
  return (
    <a href={address} target="_blank" rel="noopener noreferrer">
      {children}
    </a>
  );
}

function addressOf(href: string, base: string | undefined): string | undefined {
  try {
    return new URL(href, base).href;
  } catch {
    return undefined;
  }
}

function Part({ node }: { node: Exclude<DocumentNode, string | ElementNode> }): JSX.Element | null {
  const { lesson, locale, step = '' } = useScope();
  const t = commonWords[locale];
  switch (node.type) {
    case 'command':
      return <CommandBlock host={node.host ?? firstHost(lesson)} line={node.line} locale={locale} />;
    case 'listing':
      return (
        <Listing text={node.text} file={node.file}>
          <ListingText node={node} />
        </Listing>
      );
    case 'output':
      return <Output node={node} />;
    case 'prediction': {
      const asked = lesson.steps.find(({ id }) => id === step)?.predictions?.[node.id];
      if (!asked) return null;
      const options = Object.entries(asked.options).map(([id, text]) => ({ id, text: text[locale] }));
      return <PredictBox {...{ locale, step, options }} id={node.id} question={asked.question[locale]} />;
    }
    case 'explain':
      return (
        <Explain key={`${step}/${node.id}`} {...{ node, step, t }}>
          {draw(node.children)}
        </Explain>
      );
    case 'note':
      return (
        <div class={`callout ${node.kind}`} role="note">
          <b class="kind">{t[node.kind]}</b>
          <div class="prose">{draw(node.children)}</div>
        </div>
      );
    case 'folded':
      return (
        <details class="callout">
          <FoldedLabel node={node} t={t} />
          <div class="prose">{draw(node.children)}</div>
        </details>
      );
    case 'term':
      return <Term node={node} />;
  }
}

/** A code block to copy. With `file`, it can also be opened in the editor. */
function Listing(props: {
  text: string;
  file: string | undefined;
  isRecorded?: boolean;
  pointer?: ComponentChildren;
  children: ComponentChildren;
}): JSX.Element {
  const { text, file, isRecorded, pointer, children } = props;
  const { lesson, locale } = useScope();
  const t = commonWords[locale];
  const isOutput = isRecorded && file === undefined;
  // Columns need whole lines.
  const isWhole = text.split('\n').some(isHeader);
  return (
    <figure
      class={`out ${isWhole ? 'whole' : ''} ${isRecorded ? 'recorded' : ''} ${isRecorded && !isOutput ? 'file' : ''}`}
    >
      <figcaption>
        {isOutput && t.output}
        {file !== undefined && (
          <>
            <span class="mono">{file}</span>
            <button type="button" class="link" data-edit={file} data-host={firstHost(lesson)}>
              {t.edit}
            </button>
          </>
        )}
        {!isOutput && (
          <button type="button" class="link" data-copy={text}>
            {t.copy}
          </button>
        )}
        {isRecorded && <span class="later"> · {t.afterGuess}</span>}
      </figcaption>
      {isRecorded ? h('pre', { tabIndex: 0 }, children) : children}
      {pointer}
    </figure>
  );
}

function Output({ node }: { node: OutputNode }): JSX.Element {
  const { text, step } = useScope();
  const lines = text.outputs[`${step}/${node.of}`] ?? [];
  const pattern = node.file === undefined && text.patterns?.[`${step}/${node.of}`];
  const pointer = pattern && <OutputPointer step={step!} pattern={pattern} />;
  return (
    <Listing text={lines.map(textOfLine).join('\n')} file={node.file} pointer={pointer} isRecorded>
      <OutputLines lines={lines} />
    </Listing>
  );
}

/** A term with its definition, which the site's meanings.ts shows when the term is marked as pressed. */
function Term({ node }: { node: TermNode }): JSX.Element {
  const { text, locale } = useScope();
  const id = useId();
  const press = (event: TargetedMouseEvent<HTMLElement>): void => {
    event.preventDefault();
    event.currentTarget.setAttribute('aria-busy', 'true');
  };
  return (
    <dfn>
      <a href={`#${id}`} aria-describedby={id} onClick={press}>
        {draw(node.children)}
      </a>
      <span class="means" popover="manual">
        <span id={id}>{richText(text.terms[node.id]?.[locale] ?? '')}</span>
      </span>
    </dfn>
  );
}
