import { copyText } from '../../ui/controls/clipboard.ts';
import { startExpanding } from '../../ui/embedded/expand.ts';
import type { LabEvent } from '../../ui/embedded/messages.ts';
import { isPackaged } from '../../ui/embedded/packaged.ts';
import { openExperiments } from '../../ui/experiment/open-experiments.ts';
import { watchAnswers } from '../../ui/lesson/steps/answers.ts';
import { showSection } from '../../ui/lesson/steps/reading.ts';
import { showMeanings } from '../../ui/lesson/text/meanings.ts';
import { fill } from '../../ui/words/index.ts';
import type { EmbedWords } from '../../ui/words/sections/embed.ts';
import { linkInFrame, watchText } from './text-links.ts';
import * as appCss from '../../ui/layout/app.module.css';
import * as frameCss from '../../ui/embedded/frame.module.css';
import * as goalCss from '../../ui/lesson/goal/goal.module.css';
import * as headerControlsCss from '../../ui/embedded/header-controls.module.css';
import * as projectCss from '../../ui/project/project.module.css';
import * as readingCss from '../styles/reading.module.css';
import * as workCss from '../../ui/lab/work.module.css';

/* The script that lets a lesson be read before its lab is downloaded. frame.ts loads it as `swarmboxReader`. */

/** What `texts/LOCALE/LESSON.js` defines as `swarmboxReading`. */
export interface ReadingPage {
  /** The HTML of the header's buttons, and of the text. */
  readonly controls: string;
  readonly text: string;
  readonly words: Pick<EmbedWords, 'stepOf' | 'readingCost' | 'kept' | 'notKept'>;
}

interface Poster {
  readonly lessonPage: string | undefined;
  /** The KB that the lab takes. */
  readonly size: number;
  /** Whether the embedding page stores the lab. */
  readonly isKept: boolean;
  readonly chooseStep: (id: string) => void;
  readonly tell: (event: LabEvent) => void;
}

export interface Reader {
  /** Shows the step of the poster. */
  readonly follow: () => void;
  /** Once the lab has drawn the same text, gives that the reader's place, answers and pressed buttons. */
  readonly handOver: () => void;
}

const find = (selector: string): HTMLElement => document.querySelector(selector)!;
const all = (selector: string, within: ParentNode = document): HTMLElement[] => [
  ...within.querySelectorAll<HTMLElement>(selector),
];

/** The buttons that need the lab, and so start it. */
const labButtons = '[data-run], [data-edit], [data-visit]';

export default function showText({ lessonPage, size, isKept, chooseStep, tell }: Poster): Reader {
  const page = (self as unknown as { swarmboxReading: ReadingPage }).swarmboxReading;
  const text = insert(page, lessonPage);
  find('#cost').textContent = fill(page.words.readingCost, { n: size });
  if (!isPackaged()) find('#cost').append(` ${isKept ? page.words.kept : page.words.notKept}`);
  const steps = all('[data-poster]').map(({ dataset }) => dataset['poster']!);
  const follow = (): void => {
    const at = all('[data-poster]').findIndex(({ hidden }) => !hidden);
    showSection(steps[at]!);
    all(`.${headerControlsCss.stepChoice} .num`)[0]?.replaceChildren(
      fill(page.words.stepOf, { n: at + 1, all: steps.length }),
    );
    for (const button of all(`.${headerControlsCss.stepChoice} button`)) {
      const step = steps[at + Number(button.getAttribute('value'))];
      button.setAttribute('aria-disabled', String(step === undefined));
      button.onclick = () => step !== undefined && chooseStep(step);
    }
  };
  follow();

  const reading = new AbortController();
  const until = { signal: reading.signal };
  watchText(chooseStep, until);
  showMeanings(until);
  openExperiments(until);
  startExpanding(tell);
  const stopAnswers = watchAnswers();
  text.addEventListener('click', ({ target }) => {
    const button = (target as Element).closest('button');
    const copied = button?.dataset['copy'];
    if (copied !== undefined) void copyText(copied);
    if (!button?.matches(labButtons)) return;
    button.setAttribute('aria-busy', 'true');
    find('#run').click();
  });
  // Both are lost when the text leaves the document.
  let top = 0;
  let focused: EventTarget | null = null;
  text.addEventListener('scroll', () => text.isConnected && (top = text.scrollTop));
  document.addEventListener('focusin', ({ target }) => (focused = target), until);

  const handOver = (): void => {
    reading.abort();
    stopAnswers();
    const controls = `:is(input, summary, ${labButtons}):not(.${goalCss.goal} *, .${projectCss.drills} *)`;
    const twins = all(controls, find('#text'));
    for (const [i, control] of all(controls, text).entries()) {
      if (control === focused && document.hasFocus()) twins[i]?.focus({ preventScroll: true });
      if (control.matches(':checked, [open] > summary, [aria-busy]')) twins[i]?.click();
    }
    find('#text').scrollTop = top;
  };
  return { follow, handOver };
}

/** Puts the text beside the poster, and returns the element that scrolls it. */
function insert({ controls, text }: ReadingPage, lessonPage: string | undefined): HTMLElement {
  document.documentElement.classList.add('lesson');
  find(`.${frameCss.frame}`).classList.add(appCss.app);
  find('#title').insertAdjacentHTML('afterend', controls);
  const work = Object.assign(document.createElement('div'), {
    className: `${workCss.work} ${readingCss.reading}`,
    innerHTML: text,
  });
  find('#poster').before(work);
  work.append(find('#poster'));
  for (const link of all('#text a')) {
    const attributes = linkInFrame(link.getAttribute('href') ?? '', lessonPage);
    if (attributes) Object.assign(link, attributes);
    else link.replaceWith(...link.childNodes);
  }
  return find('#text');
}
