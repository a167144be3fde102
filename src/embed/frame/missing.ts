import { nearest } from '../../text/nearest.ts';
import { fill } from '../../ui/words/index.ts';
import { embedWords } from '../../ui/words/sections.ts';
import { framePageId, type FramePage } from '../../ui/embedded/frame-page.ts';

/*
 * The script of a frame that says what is missing: the lesson that an element names, or the file of its exercise. The
 * address has `missing`, and for a file also `file`.
 */

const { locale, lessons = [] } = JSON.parse(document.getElementById(framePageId)!.textContent) as FramePage;
const w = embedWords[locale];
const query = new URLSearchParams(location.search);
const name = (query.get('missing') ?? '').slice(0, 200);
const [, experiment] = name.split('/');
const known = lessons.filter((each) => each.includes('/') === (experiment !== undefined));
const near = known.find((each) => each.endsWith(`/${experiment}`)) ?? nearest(name, known, { loose: true });
function suggestion(found: string): string {
  const [lesson = '', id] = found.split('/');
  return id
    ? fill(w.nearExperiment, { name: `lesson="${lesson}" experiment="${id}"` })
    : fill(w.nearLesson, { name: found });
}

document.getElementById('full')!.hidden = true;
const text = document.createElement('h1');
text.textContent = query.has('file')
  ? fill(w.noFile, { name })
  : [
      fill(experiment ? w.noExperiment : w.noLesson, { name: name.replace(/^\//, '') }),
      near !== undefined && suggestion(near),
    ]
      .filter(Boolean)
      .join(' ');
document.getElementById('poster')!.replaceChildren(text);
