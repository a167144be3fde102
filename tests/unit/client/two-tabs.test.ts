import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Autosave, type TabChannel } from '../../../src/client/storage/autosave.ts';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import type { SavedLab } from '../../../src/client/storage/saved-lab.ts';
import { StoredDraft } from '../../../src/client/storage/stored-draft.ts';
import { exportWork, importWork } from '../../../src/client/storage/work-file.ts';
import { hasLabOf, mergeState, withOwnLab, workOf } from '../../../src/embed/element/merge-state.ts';
import { headerOf, topologyOf } from '../../../src/lab/index.ts';
import { readState, withoutLab, writeState, type LabState } from '../../../src/ui/embedded/lab-state.ts';

/*
 * Two tabs work, start over, reload and import in a random order. Each piece of work is a word such as `w7;`, and every
 * word has to stay in storage, whichever kind of page wrote it.
 */

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'] }));
afterEach(() => void vi.useRealTimers());

const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'tabs');
const newLab: SavedLab = { header, lines: [], now: header.start };

function withWork({ lines, now }: SavedLab, data: string): SavedLab {
  const input = { type: 'terminal.input', terminal: 'tab:swarm-manager', data } as const;
  return { header, lines: [...lines, { at: now, seq: lines.length, input }], now };
}

interface Tab {
  readonly work: (word: string) => Promise<unknown>;
  readonly idle: () => Promise<unknown>;
  readonly startOver: () => Promise<unknown>;
  readonly openEarlier: () => Promise<unknown>;
  readonly close?: () => void;
}

interface Browser {
  /** @param id stays the same when the tab is reloaded */
  readonly open: (id: number) => Promise<Tab>;
  /** Everything that a page could open. */
  readonly contents: () => Promise<string>;
  /** Only pages of the site have one, and so export and import. */
  readonly store?: LabStore;
  readonly tabs?: TabChannel;
}

/** Lessons, the playground and on call. */
function labs(name: string): Browser {
  const store = new LabStore(new MemoryBackend());
  const listeners = new Map<number, (event: { data: unknown }) => void>();
  const channel = (id: number): TabChannel => ({
    addEventListener: (_, listener) => void listeners.set(id, listener),
    postMessage: (data) => listeners.forEach((listener, other) => other !== id && listener({ data })),
  });
  async function open(id: number): Promise<Tab> {
    const autosave = new Autosave(store, name, channel(id));
    let lab = (await autosave.load()) ?? newLab;
    if (lab !== newLab) autosave.adopt(lab);
    const change = (next: SavedLab, first?: () => void): Promise<void> => {
      first?.();
      lab = next;
      if (lab.lines.length > 0) autosave.save(lab, 0);
      return autosave.flushed();
    };
    return {
      work: (word) => change(withWork(lab, word)),
      idle: () => change({ ...lab, now: lab.now + 1 }),
      startOver: () => change(newLab, () => autosave.retire()),
      close: () => autosave.suspend([]),
      openEarlier: async () => {
        const [earlier] = autosave.earlier.value;
        if (earlier) await change(earlier.lab, () => autosave.switchTo(earlier));
      },
    };
  }
  const contents = () => store.read(async (all) => JSON.stringify(await Promise.all((await all.keys()).map(all.get))));
  return { open, contents, store, tabs: channel(-1) };
}

/** The workshop. */
function drafts(): Browser {
  const store = new LabStore(new MemoryBackend());
  const { values } = store;
  function open(): Promise<Tab> {
    const draft = new StoredDraft(values, 'swarmbox:workshop');
    let text = draft.text ?? '';
    return Promise.resolve({
      work: (word) => draft.save((text += word)),
      idle: () => Promise.resolve((text = draft.follow() ?? text)),
      startOver: () => draft.replace((text = '')),
      openEarlier: () => draft.replace((text = draft.earlier.value[0]?.text ?? text)),
    });
  }
  return { open, store, contents: () => Promise.resolve(values.keys().map(values.get).join()) };
}

/** Embeds with `remember`, and SCORM packages. */
function frames(): Browser {
  let stored = '';
  const sessions = new Map<number, string>();
  function open(id: number): Promise<Tab> {
    let seen = withOwnLab(stored, sessions.get(id) ?? '');
    let state = readState(seen);
    const lab = (): SavedLab => state.lab ?? newLab;
    const tell = async (next: LabState): Promise<void> => {
      const text = writeState((state = { ...next, lab: next.lab ?? newLab }));
      stored = await mergeState(text, seen, stored);
      sessions.set(id, workOf((seen = text)));
    };
    return Promise.resolve({
      work: (word) => tell({ ...state, lab: withWork(lab(), word) }),
      idle: () => tell({ ...state, lab: { ...lab(), now: lab().now + 1 } }),
      startOver: () => tell(withoutLab(state)),
      openEarlier: async () => {
        const [first, ...earlier] = state.earlier;
        if (first) await tell({ ...withoutLab({ ...state, earlier }), lab: { ...newLab, lines: first.lines } });
      },
    });
  }
  return { open, contents: () => Promise.resolve(stored) };
}

const action = fc.record({
  tab: fc.constantFrom(0, 1),
  does: fc.constantFrom('work', 'work', 'work', 'idle', 'startOver', 'openEarlier', 'reload', 'import', 'restore'),
  /** Two tabs may save in one millisecond, and a clock may be set back. */
  pause: fc.constantFrom(0, 0, 1, 1000, -1000),
});

test.each([
  ['a lesson', () => labs('nodes')],
  ['a named lab', () => labs('lab Mine')],
  ['a draft', drafts],
  ['an embedded lab', frames],
])('two tabs and imports lose nothing of %s', async (_, newBrowser) => {
  await fc.assert(
    fc.property(fc.array(action, { minLength: 10, maxLength: 40 }), async (actions) => {
      vi.setSystemTime(1_000_000);
      const [browser, elsewhere] = [newBrowser(), newBrowser()];
      const tabs = [await browser.open(0), await browser.open(1)];
      const otherDevice = await elsewhere.open(0);
      const words: string[] = [];
      const newWord = (): string => words[words.push(`w${words.length};`) - 1]!;
      let backup: string | undefined;
      for (const { tab, does, pause } of actions) {
        vi.setSystemTime(Date.now() + pause);
        if (does === 'work') await tabs[tab]!.work(newWord());
        else if (does === 'reload') tabs[tab] = await browser.open(tab);
        else if (does !== 'import' && does !== 'restore') await tabs[tab]![does]();
        else if (does === 'restore' && browser.store) {
          if (backup) await importWork(browser.store, backup, '', browser.tabs);
          else backup = (await exportWork(browser.store)).text;
        } else if (browser.store) {
          if (tab === 0) await otherDevice.startOver();
          await otherDevice.work(newWord());
          await importWork(browser.store, (await exportWork(elsewhere.store!)).text, '', browser.tabs);
        }
        const contents = await browser.contents();
        expect(words.filter((word) => !contents.includes(word))).toEqual([]);
      }
    }),
    { numRuns: 25 },
  );
});

test.each([
  ['a draft', drafts],
  ['an embedded lab', frames],
])('two tabs that take turns with %s keep one version each', async (_, newBrowser) => {
  const browser = newBrowser();
  const tabs = [await browser.open(0), await browser.open(1)];
  for (let i = 0; i < 6; i++) await tabs[i % 2]!.work(`w${i};`);
  expect((await browser.contents()).match(/w\d;/g)!.sort()).toEqual(['w0;', 'w1;', 'w2;', 'w3;', 'w4;', 'w5;']);
});

test('an embedded lab that is reloaded goes on with its own cluster, and lists the other tab’s', async () => {
  const browser = frames();
  const [first, second] = [await browser.open(0), await browser.open(1)];
  await first.work('first');
  const own = workOf(await browser.contents());
  await second.work('second');
  const { lab, earlier } = readState(withOwnLab(await browser.contents(), own));
  expect([lab, ...earlier]).toMatchObject([withWork(newLab, 'first'), withWork(newLab, 'second')]);
});

test('two tabs that store an embedded lab in the same instant notice it, and leave no half-typed copy', async () => {
  const stateOf = (lab: SavedLab): string => writeState({ lab, earlier: [], solved: [], files: {} });
  const half = withWork(newLab, 'l');
  const [typing, typed, other] = [stateOf(half), stateOf(withWork(half, 's')), stateOf(withWork(newLab, 'other'))];
  const overwritten = await mergeState(other, '', typing);
  expect(hasLabOf(overwritten, typed)).toBe(false);
  const { lab, earlier } = readState(await mergeState(typed, '', overwritten));
  expect([lab, ...earlier]).toMatchObject([withWork(half, 's'), withWork(newLab, 'other')]);
});

test('a half-typed copy that was left in storage isn’t offered as an earlier lab', () => {
  const half = withWork(newLab, 'l');
  const stored = writeState({ lab: withWork(half, 's'), earlier: [{ ...half, saved: 1 }], solved: [], files: {} });
  expect(readState(withOwnLab(stored, '')).earlier).toEqual([]);
});

test('opening a lab and letting its clock run doesn’t make it newer than work that was done elsewhere', async () => {
  const { store, open } = labs('lesson');
  await (await open(0)).work('first');
  const elsewhere = Date.now() + 1000;
  vi.advanceTimersByTime(2000);
  const again = await open(0);
  await again.idle();
  expect((await store!.load('lesson'))!.saved).toBeLessThan(elsewhere);
  await again.work('second');
  expect((await store!.load('lesson'))!.saved).toBeGreaterThan(elsewhere);
});

test.each([
  ['without work gives the lab back', [], ['a', 'b', 'c']],
  ['with work keeps it', ['x'], ['a', 'x']],
])('a second tab that is closed %s', async (_, words, expected) => {
  const browser = labs('lesson');
  const first = await browser.open(1);
  await first.work('a');
  const second = await browser.open(2);
  await first.work('b');
  for (const word of words) await second.work(word);
  second.close!();
  await first.work('c');
  const { lines } = (await browser.store!.load('lesson'))!;
  expect(lines.map(({ input }) => input.type === 'terminal.input' && input.data)).toEqual(expected);
});
