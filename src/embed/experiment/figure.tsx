import { effect } from '@preact/signals';
import { render } from 'preact';
import type { DiagramName } from '../../lab/index.ts';
import { framePageId } from '../../ui/embedded/frame-page.ts';
import { loadFile } from '../../ui/embedded/load.ts';
import type { Theme } from '../../ui/embedded/messages.ts';
import { isApart, startWorker } from '../../ui/embedded/start-worker.ts';
import { followTheme } from '../../ui/embedded/theme.ts';
import { ExperimentState, type ExperimentOptions } from '../../ui/experiment/experiment-state.ts';
import { ExperimentView } from '../../ui/experiment/ExperimentView.tsx';
import { closeMessage } from '../../ui/experiment/open-experiments.ts';
import { unpackRun } from '../../ui/experiment/packed-run.ts';
import type { Diagram } from '../../ui/lab/diagrams/diagram.ts';
import { prefersStill } from '../../ui/lab/motion.ts';
import { placeQuery } from '../../ui/offline/protocol.ts';
import { connect } from '../frame/connect.ts';
import type { ExperimentPage, TakeOverOptions } from './experiment-page.ts';
import * as experimentCss from '../../ui/experiment/experiment.module.css';
import * as figureCss from '../styles/figure.module.css';
import * as workCss from '../../ui/lab/work.module.css';

/* The script of an experiment's frame. It plays recordings, and only loads a lab when the reader takes over. */

const base = new URL('.', (document.currentScript as HTMLScriptElement).src);
const { locale, experiment, runs, revision, files } = JSON.parse(
  document.getElementById(framePageId)!.textContent,
) as ExperimentPage;
const query = new URLSearchParams(location.search);
/** Where a page of our own has opened it. */
const place = query.get(placeQuery);
const root = document.documentElement;
/** What the scripts that are loaded later define. */
const loaded = self as unknown as {
  swarmboxRuns: string[];
  swarmboxDiagram: Record<DiagramName, { draw: Diagram }>;
  swarmboxTakeOver: (options: TakeOverOptions) => void;
};

/** In pixels. It's enough for the diagram and the terminal. */
const labHeight = 620;

const address = (file: string): string => new URL(`${file}?${files.version}`, base).href;
const load = (...names: (string | false)[]): Promise<unknown> =>
  Promise.all(names.map(async (name) => name && loadFile(address(name))));

/** The combination that the address asks for, with one parameter `option` for each choice. */
const first = experiment.combinations.findIndex(({ options }) => options.join() === query.getAll('option').join());

function noteOptions(): void {
  query.delete('option');
  for (const option of state.combination.options) query.append('option', option);
}

/** Loads this page again, or its translation, as the reader has set it. */
function reopen(path = location.pathname): void {
  noteOptions();
  query.set('tried', [...state.tried.value].join());
  query.set('theme', root.dataset['theme']!);
  location.replace(`${path}?${query}`);
}

/** The lab chooses its panes by the frame's size. A page may ignore the request for another one. */
const resized = (): Promise<unknown> =>
  new Promise((resolve) => {
    addEventListener('resize', resolve, { once: true });
    setTimeout(resolve, 500);
  });

const takeOver: ExperimentOptions['takeOver'] = async (lab, origin, question) => {
  const own = files.worker && new URL(`../../${files.worker}`, base).href;
  const start = (): Promise<Worker> => startWorker(own, address('emulator.js'));
  const worker = start();
  try {
    await Promise.all([worker, load(!('swarmboxTakeOver' in self) && 'lab.js')]);
    await load('lab.css', 'lesson.css', !isApart() && 'fonts.css');
  } catch (error) {
    void worker.then((unused) => unused.terminate()).catch(() => undefined);
    throw error;
  }
  // A lab has no height of its own, and all of it has to fit a phone's screen.
  sizes.disconnect();
  if (root.classList.contains('grows')) {
    setHeight(Math.min(labHeight, Math.round(0.8 * screen.height)));
    await resized();
    root.scrollIntoView({ block: 'nearest' });
  }
  root.classList.remove('grows');
  render(null, document.getElementById('experiment')!);
  const { diagram, focus } = experiment;
  loaded.swarmboxTakeOver({
    ...{ locale, lab, origin, question, diagram, focus, worker },
    onBack: () => reopen(),
    startWorker: start,
  });
};

const state = new ExperimentState({
  experiment,
  locale,
  takeOver,
  first: Math.max(0, first),
  tried: query.get('tried')?.split(',').map(Number) ?? [],
  async loadRun(index) {
    await loadFile(`${address(`${runs}${index}.js`)}-${revision}`);
    return unpackRun(loaded.swarmboxRuns[index]!);
  },
  async loadDiagram(name) {
    await load(`diagrams/${name}.js`);
    return loaded.swarmboxDiagram[name].draw;
  },
});

const showTheme = followTheme(query.get('theme') ?? 'auto');
const refuse = (): never => {
  throw new Error('this frame shows an experiment, which has no lab to control');
};
const { tell } = connect({
  ...{ run: refuse, exec: refuse, read: refuse, write: refuse, goal: refuse, goto: refuse },
  ...{ script: refuse, exercise: refuse, restore: refuse, unsaved: refuse },
  reset: () => reopen(),
  theme: ({ theme }) => showTheme(theme),
  lang({ lang }) {
    const wanted = /^ko\b/i.test(lang) ? 'ko' : 'en';
    if (wanted !== locale)
      reopen(base.pathname + location.pathname.slice(base.pathname.length).replace(/^[^/]+/, wanted));
  },
});

function setHeight(height: number, printHeight?: number): void {
  if (place === 'page') (frameElement as HTMLElement | null)?.style.setProperty('height', `${height}px`);
  else tell({ type: 'size', height, ...(printHeight && { printHeight }) });
}

/** The site's own pages don't send their theme. */
function followPageTheme({ documentElement: page }: Document): void {
  const follow = (): void => showTheme((page.dataset['theme'] ?? 'auto') as Theme);
  new MutationObserver(follow).observe(page, { attributeFilter: ['data-theme'] });
  follow();
}

/** A frame doesn't inherit its page's fonts, so it loads the same files. A failure leaves it the system's. */
function loadPageFonts(page: Document): void {
  const [text, code] = ['[data-text-font]', '[as="font"]'].map(
    (link) => page.querySelector<HTMLLinkElement>(link)?.href,
  );
  if (text) loadFile(text).catch(() => undefined);
  if (code)
    document.fonts.add(
      new FontFace('JetBrains Mono Variable', `url("${code}")`, { weight: '100 800', display: 'swap' }),
    );
}

/** The picture keeps its greatest height so far, or the page around it would jump while it plays. */
const sizes = new ResizeObserver(() => {
  const picture = document.querySelector<HTMLElement>(`.grows .${experimentCss.experimentPicture}`);
  if (picture?.dataset['width'] !== String(innerWidth)) picture?.style.removeProperty('min-height');
  if (picture) Object.assign(picture.dataset, { width: innerWidth });
  picture?.style.setProperty('min-height', `${picture.offsetHeight}px`);
  const height = Math.ceil(document.body.scrollHeight);
  setHeight(height, height + document.querySelector<HTMLElement>(`.${figureCss.figureStill}`)!.offsetHeight);
});

/** A figure without choices plays by itself, once, when it comes into sight. */
function playWhenVisible(): void {
  const watch = new IntersectionObserver(
    (entries) => {
      if (!entries.some(({ intersectionRatio }) => intersectionRatio >= 0.5)) return;
      watch.disconnect();
      state.playing.value?.player.play();
    },
    { threshold: 0.5 },
  );
  watch.observe(document.querySelector(`.${experimentCss.experimentPicture}`)!);
}

root.classList.add('js');
root.classList.toggle('grows', query.get('height') === 'auto');
if (place) root.dataset['in'] = place;
if (place && frameElement) {
  followPageTheme(frameElement.ownerDocument);
  loadPageFonts(frameElement.ownerDocument);
}
const shown = state.show();
document.addEventListener('DOMContentLoaded', () => {
  render(<ExperimentView state={state} />, document.getElementById('experiment')!);
  if (root.classList.contains('grows')) sizes.observe(document.body);
  if (experiment.choices.length === 0 && !prefersStill()) void shown.then(playWhenVisible);
});
// As a page of its own, it can be reloaded and linked to as the reader has set it.
if (window === top && !isApart() && experiment.choices.length > 0)
  effect(() => {
    noteOptions();
    history.replaceState(null, '', `?${query}`);
  });
addEventListener('beforeprint', () => state.playing.value?.player.seek(Infinity));
addEventListener('keydown', ({ key }) => {
  // In a lab, and in a menu, the key has a job already.
  if (place && key === 'Escape' && !document.querySelector(`.${workCss.lab}, :popover-open`))
    parent.postMessage(closeMessage, '*');
});
