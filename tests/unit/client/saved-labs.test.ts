import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { NamedLabs } from '../../../src/features/playground/model/named-labs.ts';
import { LabController } from '../../../src/client/controller.ts';
import type { LabOptions, LabPlan } from '../../../src/client/lab-options.ts';
import type { TabChannel } from '../../../src/client/storage/autosave.ts';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import type { SavedLab } from '../../../src/client/storage/saved-lab.ts';
import { hour } from '../../../src/emulator/sim/index.ts';
import { headerOf, topologyOf, type Input, type ScriptLine } from '../../../src/lab/index.ts';
import type { Walkthrough } from '../../../src/lessons/run/walkthrough.ts';
import { fillDatabase, keysIn, newBrowser, openStore, restoreBrowser } from './browser-storage.ts';
import { StubEmulator } from './stub-emulator.ts';

const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'nodes');
const step: Input = { type: 'mark', name: 'step one' };
const off: Input = { type: 'power', host: 'swarm-manager', on: false };
const on: Input = { ...off, on: true };
const linesOf = (...inputs: Input[]): ScriptLine[] => inputs.map((input, seq) => ({ at: header.start, seq, input }));
const inputsOf = (lab: SavedLab | undefined): Input[] | undefined => lab?.lines.map(({ input }) => input);
const other: SavedLab = {
  header: { ...header, seed: 'another version' },
  lines: linesOf(step, off),
  now: header.start + 5,
};

let store: LabStore;
const opened: LabController[] = [];

beforeEach(() => void (store = newBrowser()));
afterEach(async () => {
  for (const lab of opened.splice(0)) {
    lab.close();
    await lab.autosave.flushed();
  }
  restoreBrowser();
});

interface Page {
  readonly lab: LabController;
  readonly emulator: StubEmulator;
  /** Makes inputs as a learner, and saves the lab. */
  readonly works: (...inputs: Input[]) => Promise<void>;
}

/** A plan whose set-up makes these inputs. */
const setUpWith = (...inputs: Input[]): LabPlan => ({
  *setUp(): Walkthrough {
    for (const input of inputs) yield { type: 'send', input };
  },
});

/** Opens a page. If it finds a saved lab, its replay has only begun. */
async function openPage(plan: LabPlan = {}, options: Partial<LabOptions> = {}): Promise<Page> {
  const emulator = new StubEmulator();
  const lab = new LabController({ header, name: 'nodes', connect: emulator.connect, store: openStore(), ...options });
  opened.push(lab);
  await lab.open({ ...setUpWith(step), ...plan });
  emulator.answer();
  const works = (...inputs: Input[]): Promise<void> => {
    for (const input of inputs) lab.send(input);
    emulator.answer();
    return lab.save();
  };
  return { lab, emulator, works };
}

function finishReplay({ lab, emulator }: Page): void {
  const { lines, now } = lab.run!.recording!;
  for (const line of lines) emulator.play(line);
  emulator.tick(now);
}

const put = (lab: SavedLab): Promise<unknown> => store.update((labs) => labs.put('nodes', lab));
const savedInputs = async (): Promise<Input[] | undefined> => inputsOf(await store.load('nodes'));
const earlierLabs = async (): Promise<SavedLab[]> => (await store.earlierLabs('nodes')).map(({ lab }) => lab);

test('a lab is saved from the learner’s first input on, and opened again if the page accepts it', async () => {
  const { works } = await openPage();
  await works();
  expect(await keysIn(store)).toEqual([]);
  await works(off);
  expect(inputsOf((await openPage()).lab.run?.recording)).toEqual([step, off]);
  expect((await openPage({ accepts: () => false })).lab.run?.origin).toBe('new');
});

test('a host that is switched off on the way to a step does not count as the learner’s work', async () => {
  const { lab, works } = await openPage(setUpWith(off, step));
  await works();
  expect(lab.lines).toHaveLength(2);
  expect(await keysIn(store)).toEqual([]);
  await works(off);
  expect(await keysIn(store)).toEqual(['nodes']);
});

test('a new lab takes the place of another version’s once the learner works on it', async () => {
  await put(other);
  const { lab, works } = await openPage();
  await works();
  expect(lab.run?.origin).toBe('new');
  expect(await store.load('nodes')).toEqual(other);
  await works(off);
  expect((await store.load('nodes'))?.header).toEqual(header);
  expect(await earlierLabs()).toEqual([other]);
});

test('a page that is closed during a replay does not replace the saved lab with its beginning', async () => {
  await (await openPage()).works(off, on);
  const { lab, emulator } = await openPage();
  for (const line of linesOf(step, off)) emulator.play(line);
  // The learner can go back to before a command that stops the emulator again.
  expect(lab.lines).toHaveLength(3);
  lab.close();
  await lab.autosave.flushed();
  expect(await savedInputs()).toEqual([step, off, on]);
});

test('an undo shortens the saved lab', async () => {
  const { lab, works } = await openPage();
  await works(off, on);
  lab.rewind(2, header.start);
  await lab.autosave.flushed();
  expect(await savedInputs()).toEqual([step, off]);
});

test('a lab that was rewound to its start, or left for a new one, is an earlier lab', async () => {
  // Both are left within one millisecond.
  vi.spyOn(Date, 'now').mockReturnValue(1_000);
  const page = await openPage();
  await page.works(off);
  page.lab.rewind(1, header.start);
  page.emulator.answer();
  finishReplay(page);
  await page.works();
  expect(await keysIn(store)).toHaveLength(1);
  expect(await earlierLabs()).toHaveLength(1);
  await page.works(on);
  page.lab.restart();
  await page.works();
  expect((await earlierLabs()).map(inputsOf)).toEqual([
    [step, on],
    [step, off],
  ]);
  expect(await keysIn(store)).toHaveLength(2);
});

test('a lab that another tab has renamed goes on under its new name', async () => {
  const page = await openPage({}, { name: 'lab Old' });
  await page.works(off);
  await new NamedLabs(store).rename('Old', 'New');
  page.lab.autosave.rename('lab New');
  await page.works(off);
  expect(await store.read((labs) => labs.keys())).toEqual(['lab New']);
  expect(inputsOf(await store.load('lab New'))).toEqual([step, off, off]);
});

test('every earlier lab is kept, newest first', async () => {
  for (let saved = 1000; saved < 1007; saved++)
    await store.write({ name: 'nodes', as: 'earlier', lab: { ...other, saved } });
  await store.write({ name: 'nodes 2', as: 'earlier', lab: { ...other, saved: 2000 } });
  expect((await earlierLabs()).map(({ saved }) => saved)).toEqual([1006, 1005, 1004, 1003, 1002, 1001, 1000]);
});

test('a lab that has been idle for more than six hours is still saved', async () => {
  const { lab, emulator, works } = await openPage();
  await works(off);
  emulator.tick(header.start + 7 * hour, 70_000);
  await works(on);
  expect(lab.autosave.isTooLarge.value).toBe(false);
  expect(await store.load('nodes')).toMatchObject({ now: header.start + 7 * hour, lines: { length: 3 } });
});

test.each<[string, (emulator: StubEmulator) => void]>([
  ['5,000,000 events', (emulator) => emulator.tick(header.start + hour, 5_000_001)],
  ['20,000 lines', (emulator) => linesOf(...Array<Input>(20_000).fill(on)).forEach((line) => emulator.play(line))],
])('a lab with more than %s keeps its last saved state, and says so', async (_, grow) => {
  const { lab, emulator, works } = await openPage();
  await works(off);
  grow(emulator);
  await works(on);
  expect(lab.autosave.isTooLarge.value).toBe(true);
  expect(await savedInputs()).toEqual([step, off]);
});

test('full storage is reported, and the lab is saved as soon as there is room', async () => {
  const { lab, works } = await openPage();
  const full = fillDatabase();
  await works(off);
  expect(lab.autosave.problem.value).toBe('full');
  full.mockRestore();
  await works();
  expect(lab.autosave.problem.value).toBeUndefined();
  expect(await savedInputs()).toEqual([step, off]);
});

test('work in a tab whose lab has been opened in another tab is saved as an earlier lab', async () => {
  const listeners: ((event: { data: unknown }) => void)[] = [];
  const channel = (tab: number): TabChannel => ({
    postMessage: (data) => listeners[1 - tab]?.({ data }),
    addEventListener: (_, listener) => void (listeners[tab] = listener),
  });
  const first = await openPage({}, { tabs: channel(0) });
  await first.works(off);
  const second = await openPage({}, { tabs: channel(1) });
  finishReplay(second);
  await second.works(on);
  await first.works(off);
  expect([first, second].map(({ lab }) => lab.autosave.isOpenElsewhere.value)).toEqual([true, false]);
  expect(await savedInputs()).toEqual([step, off, on]);
  expect((await earlierLabs()).map(inputsOf)).toEqual([[step, off, off]]);
});

/** A page that is closed before its database has stored anything. */
async function closeTooSoon(...inputs: Input[]): Promise<void> {
  // Only the time orders the labs of pages that haven't seen each other's.
  const later = Date.now() + 1000;
  vi.spyOn(Date, 'now').mockReturnValue(later);
  const memory = new MemoryBackend();
  const write = (): Promise<never> => new Promise(() => undefined);
  const slow = new LabStore({ values: store.values, read: (work) => memory.read(work), write });
  const { lab, works } = await openPage({}, { store: slow });
  void works(...inputs);
  lab.close();
  opened.pop();
}

test('a lab whose page was closed before the database had stored it is found again', async () => {
  await closeTooSoon(off);
  expect(await savedInputs()).toEqual([step, off]);
  expect(localStorage).toHaveLength(0);
  await closeTooSoon(off, on);
  expect(inputsOf((await openPage()).lab.run?.recording)).toEqual([step, off, on]);
  expect(await earlierLabs()).toEqual([]);
});

test('a lab that was closed too soon replaces no other lab, and no newer state of its own', async () => {
  await put(other);
  await closeTooSoon(off);
  const closed = await store.load('nodes');
  expect(closed?.header).toEqual(header);
  expect(await earlierLabs()).toEqual([other]);
  await closeTooSoon(off);
  await store.write({
    name: 'nodes',
    as: 'current',
    lab: { ...closed!, lines: linesOf(step, off, on), saved: Date.now() + 1000 },
  });
  expect(await savedInputs()).toEqual([step, off, on]);
});

test('a lab that is removed is gone, even if its page was closed too soon', async () => {
  await closeTooSoon(off);
  await store.update((labs) => labs.delete('nodes'));
  expect(await keysIn(openStore())).toEqual([]);
});

test('what is new when a page closes is kept at once, and only until the database has it', async () => {
  const { lab, emulator } = await openPage();
  lab.send(off);
  emulator.answer();
  lab.suspend();
  expect(localStorage).toHaveLength(1);
  await lab.autosave.flushed();
  expect(localStorage).toHaveLength(0);
  lab.suspend();
  expect(localStorage).toHaveLength(0);
});

test('an input that the emulator has yet to confirm when the page closes is saved too', async () => {
  const { lab } = await openPage();
  lab.send(off);
  lab.close();
  await lab.autosave.flushed();
  expect(await savedInputs()).toEqual([step, off]);
});

test('a lab that an earlier release left in localStorage opens', async () => {
  const left: SavedLab = { header, lines: linesOf(step, off), now: header.start + 5, saved: 7 };
  localStorage.setItem('swarmbox closed lab nodes', JSON.stringify(left));
  expect((await openPage()).lab.run?.recording).toEqual(left);
  expect(localStorage).toHaveLength(0);
});
