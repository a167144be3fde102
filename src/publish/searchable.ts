import { NodeType, parse, type HTMLElement, type Node } from 'node-html-parser';
import type { SearchEntry } from '../ui/search/search.ts';

/* Reads from a built page what the search finds. */

/** Elements that begin on a new line. */
const blocks = new Set(
  'br dd details div dl dt figure h2 h3 h4 header label li ol p pre section summary table td th tr ul'.split(' '),
);
/** Headings, controls, questions with wrong explanations, and text that is the same in every step. */
const unsearched =
  '[popover], nav, h1, button, form, footer, figcaption, .prose_eyebrow, .step-bars_steps, .prose_kind, .goal_goal header, .lesson-text_recap > h2, .explain_explain > .box_box, .card_experiment-start, :is(.card_experiment-card, .card_experiment-figure) .card_still, .blanks_form, .blanks_whole > summary, .recall_recall :is(.recall_show, .recall_does code)';

const overviews = ['lesson-text_introduction', 'lesson-text_recap'];

/**
 * The search entries of a page: one for each step of a lesson, section of the manual, term of the glossary or task
 * state, and a single one for any other page. Pages for reference are asides, unless they have keywords, and so is
 * the entry for the rest of a lesson.
 *
 * @param page its file, from the site's root: `ko/nodes/index.html`
 */
export function entriesOf(page: string, html: string): SearchEntry[] {
  // Parsing is slow, so the rest of the page is cut off first.
  const head = html.slice(0, html.indexOf('</head>') + 1);
  const [source, attributes = ''] = /<main\b([^>]*)>.*<\/main>/s.exec(html.slice(head.length)) ?? [];
  if (!source || attributes.includes(' data-unsearched')) return [];
  const main = parse(source, { blockTextElements: { script: false, style: false, noscript: false } }).querySelector(
    'main',
  )!;
  const url = page.replace(/index\.html$/, '');
  const heading = main.querySelector('h1');
  const of = main.getAttribute('data-place') ?? textOf(heading!);
  for (const each of main.querySelectorAll(unsearched)) each.remove();
  const within = (places: string, titles: string): SearchEntry[] =>
    main.querySelectorAll(places).map((place) => {
      const title = place.querySelector(titles)!;
      title.remove();
      return { url: `${url}#${place.id}`, of, title: textOf(title), text: textOf(place) };
    });
  const steps = within('.lesson-text_step', 'h2');
  if (steps.length > 0) {
    const text = overviewOf(head, main);
    return text === '' ? steps : [...steps, { url, of: '', title: textOf(heading!), text, aside: true }];
  }
  const words = main.getAttribute('data-keywords');
  if (words) return [{ url, of, title: '', text: textOf(main), words }];
  const topics = main.querySelectorAll('.manual_topic').map((topic) => {
    const heading = topic.querySelector('h2, h3')?.remove();
    const place = heading ? { url: `${url}#${heading.id}`, title: textOf(heading) } : { url, title: '' };
    return { ...place, of, text: textOf(topic) };
  });
  const parts = [...topics, ...within('.page_glossary [id]', 'dt, th')];
  const others = parts.length > 0 ? parts : [{ url, of, title: '', text: textOf(main) }];
  return others.map((place) => ({ ...place, aside: true }));
}

/** A lesson's description, introduction and recap. */
function overviewOf(head: string, main: HTMLElement): string {
  const description = parse(head).querySelector('meta[name="description"]')?.getAttribute('content');
  const parts = main.getElementsByTagName('div').filter(({ classNames }) => overviews.includes(classNames));
  return [description, ...parts.map(textOf)].filter(Boolean).join('\n');
}

/** The text of an element, with a space wherever a reader sees one. */
function textOf(element: HTMLElement): string {
  const lines = (node: Node, inOutput = false): string => {
    if (node.nodeType === NodeType.TEXT_NODE) return inOutput ? node.text : node.text.replaceAll('\n', ' ');
    const tag = node.rawTagName.toLowerCase();
    const inside = node.childNodes.map((each) => lines(each, inOutput || tag === 'pre')).join('');
    return blocks.has(tag) ? `\n${inside}\n` : inside;
  };
  return lines(element)
    .split('\n')
    .map((line) => line.replace(/\s+/g, ' ').trim())
    .filter((line) => line !== '')
    .join('\n');
}
