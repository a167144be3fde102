import { Worker } from 'node:worker_threads';
import { IDBFactory } from 'fake-indexeddb';
import { Window } from 'happy-dom';
import { expect, vi } from 'vitest';
import type { FromLab, LabHeader, LabPort, ToLab } from '../../src/lab/index.ts';
import type { Lesson } from '../../src/lessons/index.ts';
import type { Progress } from '../../src/lessons/progress.ts';
import type { Screen } from '../../src/site/state/screen.ts';
import { lessonLab } from '../../src/site/build/page-lab.ts';
import { labPageId, type LabPage } from '../../src/site/state/page.ts';
import { progressKey } from '../../src/site/state/progress.ts';
import { messages, messagesId } from '../../src/site/words/index.ts';

/*
 * A lesson's page without a browser: the modules of src/site/state with the parts of the document that they use, and
 * the emulator in a thread. The next page finds what this one stores. Use it to test a page's behaviour, not its
 * appearance.
 */

let thread: Worker | undefined;
const stored = new Map<string, string>();
let indexedDB = new IDBFactory();

const localStorage = {
  getItem: (key: string) => stored.get(key) ?? null,
  setItem: (key: string, value: string) => void stored.set(key, value),
  removeItem: (key: string) => void stored.delete(key),
};

/** Deletes everything that pages have stored. */
export function forgetStored(): void {
  stored.clear();
  indexedDB = new IDBFactory();
}

interface EmulatorPort extends LabPort {
  /** Delivers a message that arrived before there was a listener. */
  tell: (message: FromLab) => void;
}

/** Ends the emulator, and restores the modules and globals that pages replace, for other tests. */
export async function endPages(): Promise<void> {
  await thread?.terminate();
  thread = undefined;
  vi.doUnmock('../../src/lab/open.ts');
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  vi.resetModules();
}

/** The emulator's port, with the interface that a page uses. */
function openPort(): EmulatorPort {
  thread ??= new Worker(new URL('lab-worker.ts', import.meta.url));
  thread.unref();
  const { port1, port2 } = new MessageChannel();
  thread.postMessage(port2, [port2 as never]);
  const listeners = new Set<(message: FromLab) => void>();
  const tell = (message: FromLab): void => listeners.forEach((listener) => listener(message));
  port1.onmessage = ({ data }) => tell(data as FromLab);
  return {
    tell,
    post: (message: ToLab) => port1.postMessage(message),
    listen: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    close: () => port1.close(),
  };
}

/** A new lab, started by the head of the page before its other scripts have loaded. */
async function startLab(header: LabHeader): Promise<{ port: EmulatorPort; told: FromLab[] }> {
  const port = openPort();
  const told: FromLab[] = [];
  const viewCame = new Promise<void>((resolve) => {
    const end = port.listen((message) => {
      told.push(message);
      if (message.type !== 'view') return;
      end();
      resolve();
    });
  });
  port.post({ type: 'create', header });
  await viewCame;
  return { port, told };
}

/** The part of a page's address that the browser keeps for a reload. */
interface Address {
  readonly hash: string;
  readonly state?: unknown;
}

/**
 * Opens a lesson's page, at the step in the address if there is one.
 *
 * @param followed the step of a link that the learner follows before the lesson's code is there
 */
export async function openPage(lesson: Lesson, { hash, state: kept = null }: Address = { hash: '' }, followed = '') {
  const window = new Window({ url: `http://localhost/en/${lesson.id}/${hash}` });
  window.history.replaceState(kept, '');
  const { document } = window;
  const { header } = lessonLab(lesson);
  const prepares = Boolean(lesson.setup ?? lesson.steps[0]?.setup);
  const kind = lesson.kind && { kind: lesson.kind };
  document.body.innerHTML = `
    <script type="application/json" id="${messagesId}"></script>
    <script type="application/json" id="${labPageId}"></script>
    <div id="text" data-progress="${progressKey(lesson.id)}">
      ${lesson.steps.map(({ id }) => `<section class="step" id="${id}" data-step="${id}"><h2>${id}</h2></section>`).join('')}
    </div>`;
  const page: LabPage = { locale: 'en', header, lesson: lesson.id, ...kind, prepares };
  document.getElementById(labPageId)!.textContent = JSON.stringify(page);
  document.getElementById(messagesId)!.textContent = JSON.stringify(messages('en'));
  // Chooses the step in the same way as the script in LessonPage.astro.
  const { steps = {}, at: last } = JSON.parse(stored.get(progressKey(lesson.id)) ?? '{}') as Partial<Progress>;
  const open = lesson.steps.find(({ id }) => (steps[id] ?? 'begun') === 'begun') ?? lesson.steps.at(-1)!;
  const at = lesson.steps.find(({ id }) => id === last)?.id;
  document.getElementById('text')!.toggleAttribute('data-placed', at !== undefined);
  document.getElementById(hash.slice(1) || (at ?? open.id))!.toggleAttribute('data-now', true);

  const started = await startLab(header);
  vi.resetModules();
  vi.stubEnv('SSR', false);
  for (const [name, value] of Object.entries({
    document,
    startedLab: { worker: { dispatchEvent: started.port.tell }, told: started.told },
    indexedDB,
    localStorage,
    location: window.location,
    history: window.history,
    addEventListener: window.addEventListener.bind(window),
    requestAnimationFrame: (draw: (now: number) => void) => setTimeout(() => draw(performance.now()), 1),
  }))
    vi.stubGlobal(name, value);
  const opened: LabPort[] = [started.port];
  vi.doMock('../../src/lab/open.ts', () => ({
    openLab: (worker?: unknown) => {
      if (worker) return started.port;
      const port = openPort();
      opened.push(port);
      return port;
    },
  }));

  const connection = await import('../../src/site/state/connection.ts');
  const terminals = await import('../../src/site/state/terminals.ts');
  const state = await import('../../src/site/state/lesson.ts');
  const undo = await import('../../src/site/state/undo.ts');
  const script = await import('../../src/site/state/script.ts');
  const earlier = await import('../../src/site/state/earlier-labs.ts');
  const timeline = await import('../../src/site/state/timeline.ts');
  const printed = new Map<string, string>();
  const host = header.topology.hosts[0]!.name;
  connection.openPageLab((usable) => usable && terminals.openTerminals());
  terminals.openAhead(host);
  const attached = new Set<string>();
  terminals.openedHosts.subscribe((hosts) => {
    for (const name of hosts) if (!attached.has(name)) terminals.attachScreen(name, screen(name, printed));
    hosts.forEach((name) => attached.add(name));
  });
  terminals.showTerminal(host);
  connection.whenCreated(() => void earlier.findEarlier());
  if (followed) {
    window.history.pushState(null, '', `#${followed}`);
    // Nobody hears the event of this change.
    await new Promise((done) => setTimeout(done));
  }
  state.startLesson(lesson);
  connection.startListening();

  return {
    ...{ connection, terminals, state, undo, script, earlier, timeline, host },
    /** The output of a host's terminal. */
    printed: (on = host) => printed.get(on) ?? '',
    /** Waits until the lab has reached a step. */
    reaches: (step: string): Promise<void> =>
      vi.waitFor(
        () => {
          const { labStep, preparing } = state;
          const now = [labStep.value, preparing.value, connection.replaying.value, terminals.terminalsHeld.value];
          if (now.join() !== [step, false, false, false].join()) throw new Error(`at ${now.join()}, not at ${step}`);
        },
        { timeout: 30_000, interval: 5 },
      ),
    /** Types a command and waits for its output. */
    types: async (command: string, prints: string, on = host): Promise<void> => {
      terminals.runCommand(on, command);
      await vi.waitFor(() => expect(printed.get(on)).toContain(prints), { timeout: 30_000, interval: 5 });
    },
    /** Leaves the page, as by a link, by closing its tab or by a reload. Returns the address for a reload. */
    leave: async (): Promise<Address> => {
      window.dispatchEvent(new window.Event('pagehide'));
      await script.whenStored();
      for (const port of opened) port.close();
      return { hash: window.location.hash, state: window.history.state };
    },
  };
}

export type OpenPage = Awaited<ReturnType<typeof openPage>>;

/** The parts of a terminal's screen that the page's rules need. */
function screen(host: string, printed: Map<string, string>): Screen {
  const nothing = (): void => undefined;
  const rows = (): string[] => (printed.get(host) ?? '').replaceAll(/\x1b\[[\d;?]*[a-zA-Z]|\r/g, '').split('\n');
  const buffer = {
    get active() {
      const all = rows();
      return { length: all.length, getLine: (y: number) => ({ translateToString: () => all[y] }) };
    },
  };
  const used: Partial<Screen> = {
    terminal: { buffer } as unknown as Screen['terminal'],
    write: (data) => void printed.set(host, (printed.get(host) ?? '') + data),
    clear: () => void printed.delete(host),
    size: () => ({ cols: 135, rows: 24 }),
    textSince: (done) => done(rows()),
    follow: nothing,
    focus: nothing,
    mark: nothing,
  };
  return used as Screen;
}
