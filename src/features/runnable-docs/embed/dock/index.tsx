import { render } from 'preact';
import { readPage } from '../../../../blocks/machines.ts';
import { sameHeader } from '../../../../client/script.ts';
import { followTheme } from '../../../../ui/embedded/theme.ts';
import { createFramedPage } from '../../../../ui/embedded/framed-page.ts';
import { connectPage } from '../../../../ui/lab/connect-page.ts';
import { LabContext } from '../../../../ui/lab/context.tsx';
import { enterTerminal } from '../../../../ui/lab/terminal/enter.ts';
import { AttributeError, clusterOf } from '../../../../blocks/cluster.ts';
import { dockWords } from '../../words/index.ts';
import type { FromDock, ToDock } from '../messages.ts';
import { DockBlocks } from './dock-blocks.ts';
import { Dock } from './Dock.tsx';
import { keepLab, readStoredLab } from '../../../../ui/embedded/stored-lab.ts';
import * as css from './dock-lab.module.css';
import * as frameCss from '../../../../ui/embedded/frame.module.css';

/* The entry of dock-lab.js, which runs after lab.js. */

interface Connection {
  readonly tell: (message: FromDock) => void;
  readonly worker: Promise<Worker>;
  readonly startWorker: () => Promise<Worker>;
}

/** A question to the reader, or an open editor, comes before the terminal. */
function takeFocus(): void {
  const answer = document.querySelector<HTMLElement>(`[data-answer], .${css.file} textarea`);
  if (answer) answer.focus();
  else enterTerminal();
}

const frameLocale = (): 'ko' | 'en' => (document.documentElement.lang === 'ko' ? 'ko' : 'en');

/**
 * Draws the dock and starts its lab. Returns the function that takes the page's further messages.
 * @throws AttributeError
 */
function start(
  opening: Extract<ToDock, { type: 'open' }>,
  { tell, ...workers }: Connection,
): (message: ToDock) => void {
  const { attributes, path, sources } = opening;
  let { text: pageText } = opening;
  const cluster = clusterOf(attributes, readPage(sources), pageText);
  const saved = readStoredLab(opening.saved);
  // Without the attribute, the hosts are those of the page on which the reader began.
  const header = saved ? { ...saved.header, emulator: cluster.header.emulator } : cluster.header;
  const page = createFramedPage({
    name: 'page',
    capabilities: { canInjectFaults: false, canControlTime: false, hasBrowser: false },
    header,
    saved,
    isKept: true,
    locale: frameLocale(),
    ...workers,
  });
  const { lab } = page;
  const blocks = new DockBlocks(page, cluster.formsSwarm, tell);
  blocks.setPage(path, sources);
  keepLab(lab, (text) => tell({ type: 'save', text }));

  const actions = {
    enter: () => tell({ type: 'enter' }),
    leave: () => tell({ type: 'leave' }),
    hide: () => tell({ type: 'hide' }),
    startOver: () =>
      sameHeader(header, clusterOf(attributes, blocks.page, pageText).header) ? lab.restart() : tell({ type: 'renew' }),
  };
  const root = Object.assign(document.createElement('div'), { className: frameCss.frame });
  let isKept = true;
  const draw = (): void =>
    render(
      <LabContext.Provider value={page}>
        <Dock blocks={blocks} isKept={isKept} {...actions} />
      </LabContext.Provider>,
      root,
    );
  draw();
  document.body.replaceChildren(root);
  connectPage(page);
  void page.open();

  const showTheme = followTheme('auto');
  return (message) => {
    if (message.type === 'page') {
      pageText = message.text;
      blocks.setPage(message.path, message.sources);
    } else if (message.type === 'press') blocks.press(message.block, message.above);
    else if (message.type === 'choose') blocks.choose(message.block, message.host);
    else if (message.type === 'focus') takeFocus();
    else if (message.type === 'not kept') isKept = false;
    else if (message.type === 'look') {
      showTheme(message.theme);
      page.locale = document.documentElement.lang = message.locale === 'ko' ? 'ko' : 'en';
    }
    if (message.type === 'not kept' || message.type === 'look') draw();
  };
}

/** Shows the dock for the page at the other end of a port. */
export default function openDock(port: MessagePort, worker: Promise<Worker>, startWorker: () => Promise<Worker>): void {
  const tell = (message: FromDock): void => port.postMessage(message);
  let receive: ((message: ToDock) => void) | undefined;
  port.onmessage = ({ data }: MessageEvent<ToDock>) => {
    if (receive || data.type !== 'open') return receive?.(data);
    try {
      receive = start(data, { tell, worker, startWorker });
    } catch (error) {
      if (!(error instanceof AttributeError)) throw error;
      tell({ type: 'error', message: `${dockWords[frameLocale()].badAttribute} ${error.message}` });
    }
  };
}
