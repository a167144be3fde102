import type { LabPage } from '../lab-page.ts';
import { isSameThing } from '../map/model/things.ts';
import type { CommandMark } from './command-marks.ts';
import type { Knowledge } from './mentions.ts';
import { inText, inTranscript, spotsIn, type Spot } from './passages.ts';
import { stopsAmong, type Surface } from './surface.ts';
import * as css from '../work.module.css';

/** As in pointing.module.css. */
const highlightName = 'pointed';

function isInWindow(part: Element | Range): boolean {
  const { top, bottom } = part.getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
}

/** The lesson's text, or the transcript. Their elements stay as they are, so that selecting and copying do too. */
export function textSurface(
  part: 'text' | 'transcript',
  page: LabPage,
  marks: readonly CommandMark[],
  know: () => Knowledge | undefined,
): Surface {
  const selector = part === 'text' ? inText : inTranscript;
  const shown = (): Element[] =>
    [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility({ visibilityProperty: true }));
  const linesIn = (elements: readonly Element[]): Spot[][] => {
    const knowledge = elements.length > 0 && know();
    return knowledge ? elements.flatMap((element) => spotsIn(element, page, marks, knowledge)) : [];
  };
  /** Where the keyboard has got to. */
  let stop = 0;
  return {
    has: (element) =>
      part === 'text'
        ? element.closest('#text') !== null && !element.closest(`.${css.lab}`)
        : page.layout.showTranscript.peek() && element.closest(`.${css.lower}`) !== null,

    at: (element, x, y) => {
      const passage = element.closest(selector);
      const isHit = ({ left, right, top, bottom }: DOMRect): boolean =>
        x >= left && x <= right && y >= top && y <= bottom;
      const spots = linesIn(passage ? [passage] : []).flat();
      return spots.find(({ range }) => [...range.getClientRects()].some(isHit));
    },

    highlight: (thing) => {
      const spots = linesIn(shown().filter(isInWindow)).flat();
      const ranges = spots.filter((spot) => isSameThing(spot.thing, thing)).map(({ range }) => range);
      // Firefox has had highlights since version 140.
      if (ranges.length === 0 || !('highlights' in CSS)) return () => undefined;
      const highlight = CSS.highlights.get(highlightName) ?? new Highlight();
      for (const range of ranges) highlight.add(range);
      CSS.highlights.set(highlightName, highlight);
      return () => ranges.forEach((range) => highlight.delete(range));
    },

    step: (direction, current) => {
      const stops = linesIn(shown()).flatMap(stopsAmong);
      const isNext = ({ thing, range }: Spot, i: number): boolean =>
        current ? (i - stop) * direction > 0 && !isSameThing(thing, current) : isInWindow(range);
      const find = (test: typeof isNext): number => (direction < 0 ? stops.findLastIndex(test) : stops.findIndex(test));
      const index = current ? find(isNext) : Math.max(0, find(isNext));
      if (!stops[index]) return undefined;
      stop = index;
      stops[index].range.startContainer.parentElement!.scrollIntoView({ block: 'nearest' });
      return stops[index];
    },
  };
}
