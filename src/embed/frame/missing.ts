import { nearest } from '../../text/nearest.ts';
import { fill } from '../../ui/words/index.ts';
import { embedWords } from '../../ui/words/sections/embed.ts';
import { framePageId, type FramePage } from '../../ui/embedded/frame-page.ts';

/*
 * The script of a frame that says what is missing: the lesson that an element names, or the file of its exercise. The
 * address has `missing`, and for a file also `file`.
 */

const {
  locale,
  lessons = [],
  omitted = [],
} = JSON.parse(document.getElementById(framePageId)!.textContent) as FramePage;
const w = embedWords[locale];
const query = new URLSearchParams(location.search);
const name = (query.get('missing') ?? '').slice(0, 200);

function explanation(): string {
  if (query.has('file')) return fill(w.noFile, { name });
  const [lesson = '', experiment] = name.split('/');
  if (omitted.includes(lesson)) return fill(w.omitted, { name: lesson });
  if (experiment !== undefined) return fill(w.noExperiment, { name: experiment });
  if (lessons.includes(name)) return fill(w.brokenLesson, { name });
  const near = nearest(name, lessons, { loose: true });
  return [fill(w.noLesson, { name }), ...(near === undefined ? [] : [fill(w.nearLesson, { name: near })])].join(' ');
}

document.getElementById('full')!.hidden = true;
const text = document.createElement('h1');
text.textContent = explanation();
document.getElementById('poster')!.replaceChildren(text);
