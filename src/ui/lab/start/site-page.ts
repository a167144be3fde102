import type { Input, LabPort } from '../../../lab/index.ts';
import { openLab } from '../../../lab/worker/open.ts';
import { browserStore, tabChannel } from '../../storage/browser-store.ts';
import { faultNumberIn } from '../../../lessons/model/faults.ts';
import { readFragment } from './class-link.ts';
import { publishPage } from '../current-page.ts';
import { LabPage, type LabPageOptions } from '../lab-page.ts';
import { connectPage } from '../connect-page.ts';
import { handleSkipLinks } from '../accessibility/skip-links.ts';

/** What a page of the site says about its lab. The emulator is the same on all of them. */
export type SiteLab = Omit<LabPageOptions, 'connect' | 'store' | 'tabs'> & {
  /** Replaces the browser's storage. Other tabs then don't hear of the lab. */
  readonly store?: LabPageOptions['store'] | undefined;
};

declare global {
  /** The emulator's worker, if the page's head has already started it. */
  var startedWorker: Worker | undefined;
}

/** Connects to the emulator, in the worker that has already been started if there is one. */
export function connectWorker(): LabPort {
  const worker = globalThis.startedWorker;
  globalThis.startedWorker = undefined;
  return openLab(worker);
}

/** Sets `data-prompt` once the lab is ready. Other downloads, such as that for offline use, wait for this attribute. */
export function markPrompt({ lab }: LabPage): void {
  const stop = lab.eachRun((run) =>
    run.on('ready', () => {
      stop();
      requestAnimationFrame(() => setTimeout(() => document.documentElement.toggleAttribute('data-prompt', true)));
    }),
  );
}

/** Creates a lab that is saved in the browser. A class link in the address adds its files, limits its steps, and gives everyone the same faults. */
export function createSitePage(options: SiteLab): LabPage {
  const { files = [], steps, seed } = readFragment(location.hash) ?? {};
  const host = options.header.topology.hosts[0]!.name;
  const page = new LabPage({
    ...options,
    setup: [...files.map((file): Input => ({ type: 'file.write', host, ...file })), ...(options.setup ?? [])],
    store: options.store ?? browserStore(),
    tabs: options.store ? undefined : tabChannel(),
    connect: connectWorker,
  });
  if (!page.lesson) return page;
  page.lesson.openSteps.value = steps;
  const ofClass = seed === undefined ? undefined : 1 + new TextEncoder().encode(seed).reduce((sum, byte) => sum + byte);
  page.lesson.faultNumber = faultNumberIn(new URLSearchParams(location.search).get('fault')) ?? ofClass;
  return page;
}

/** Connects an open lab with its page, once the elements exist. Features find it through `currentPage`. */
export function connectSitePage(page: LabPage): void {
  connectPage(page);
  handleSkipLinks(page);
  publishPage(page);
  markPrompt(page);
}
