import { parse } from 'node-html-parser';
import { attributes } from '../../embed/element/attributes.ts';
import { isPosterOf } from '../../embed/frame/poster.ts';
import { nearest } from '../../text/nearest.ts';

const known = [...attributes, 'blocks', 'swarm', 'lang'];
const anyElement = /^(?:id|class|style|title|role|slot|hidden|dir|tabindex|(?:data|aria)-.*|on.*)$/;
const values: Readonly<Record<string, readonly string[]>> = {
  text: ['full'],
  view: ['split', 'terminal', 'map'],
  theme: ['light', 'dark'],
  start: ['visible'],
};

function suggestion(name: string, names: readonly string[]): string {
  const meant = nearest(name, names, { loose: true });
  return meant === undefined ? '' : ` Did you mean "${meant}"?`;
}

/** @param frame the HTML of a lesson's frame, which has a poster for each step */
function stepMistake(lesson: string, step: string, frame: string): string[] {
  const posters = parse(frame).querySelectorAll('[data-poster]');
  if (posters.some((poster) => isPosterOf(poster, step))) return [];
  const steps = posters.map((poster) => poster.getAttribute('data-poster'));
  return [`"${lesson}" has no step "${step}". Its steps are ${steps.join(', ')}.`];
}

/**
 * What is wrong with the labs of a built page, which would otherwise only show to its readers.
 * @param files those of the site's copy, by their paths below `embed/v1/`
 */
export function mistakesOn(html: string, files: ReadonlyMap<string, () => Buffer>): string[] {
  if (!html.includes('<swarm-lab')) return [];
  const folders = [...files.keys()].flatMap((file) => /^(?:en|ko)\/(.+)\/index\.html$/.exec(file)?.[1] ?? []);
  const unclosed = 'A <swarm-lab> has no end tag, so it hides the rest of the page.';
  const mistakes = /<swarm-lab\b[^>]*\/>/.test(html) ? [unclosed] : [];
  for (const element of parse(html).querySelectorAll('swarm-lab')) {
    if (element.querySelector('h2, h3, swarm-lab') && !element.hasAttribute('blocks')) mistakes.push(unclosed);
    for (const [name, value] of Object.entries(element.attrs))
      if (!known.includes(name) && !anyElement.test(name))
        mistakes.push(`<swarm-lab> has no attribute "${name}".${suggestion(name, known)}`);
      else if (value && values[name]?.includes(value) === false)
        mistakes.push(`${name}="${value}" should be ${values[name].join(' or ')}.`);
    const { lesson, experiment, step, remember, height } = element.attrs;
    if (height && !/^\s*auto\s*$/i.test(height) && !(Number(height) > 0))
      mistakes.push(`height="${height}" should be auto, or a number of pixels without a unit.`);
    if (/^(?:false|no|off|0)$/i.test(remember ?? ''))
      mistakes.push(`remember="${remember}" still remembers. To turn that off, remove the attribute.`);
    const folder = [lesson, experiment].filter(Boolean).join('/');
    if (folder && !folders.includes(folder))
      mistakes.push(`"${folder}" doesn't exist, or the option "lessons" leaves it out.${suggestion(folder, folders)}`);
    const frame = files.get(`en/${folder}/index.html`) ?? files.get(`ko/${folder}/index.html`);
    if (frame && step && folder === lesson) mistakes.push(...stepMistake(lesson, step, frame().toString()));
  }
  return [...new Set(mistakes)];
}
