import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { memoryStorage } from '../memory-storage.ts';

const source = readFileSync('src/ui/storage/Visit.astro', 'utf8');
const script = /<script is:inline>([^]*)<\/script>/.exec(source)![1]!;
const key = 'swarmbox:visit';
const ann = { id: 'ann', profile: 'ann' };
const minute = 60_000;

interface Channel {
  onmessage?: (event: { data: unknown }) => void;
}

/** A browser whose pages run the script of Visit.astro, with a visit that has begun. */
function newBrowser() {
  const localStorage = memoryStorage(new Map([[key, ann.id]]));
  const running = new Set<{ channel: Channel; timer?: (() => void) | undefined }>();
  const messages: (() => void)[] = [];
  let now = 1_000 * minute;

  /** @param values the tab's `sessionStorage` */
  function open(values: Map<string, string>, { type = 'navigate', wasDiscarded = false } = {}) {
    const channel: Channel = {};
    const page: { channel: Channel; timer?: (() => void) | undefined } = { channel };
    const [dataset, events] = [{} as Record<string, string>, new EventTarget()];
    const postMessage = (data: unknown): void => {
      for (const other of running) if (other !== page) messages.push(() => other.channel.onmessage?.({ data }));
    };
    const reloads: string[] = [];
    running.add(page);
    runInNewContext(script, {
      ...{ localStorage, sessionStorage: memoryStorage(values), frameElement: null },
      document: { documentElement: { dataset }, wasDiscarded },
      location: { reload: () => reloads.push('reload') },
      performance: { getEntriesByType: () => [{ type }] },
      Date: { now: () => now },
      BroadcastChannel: function () {
        return Object.assign(channel, { postMessage });
      },
      addEventListener: events.addEventListener.bind(events),
      setInterval: (timer: () => void) => (page.timer = timer),
      clearInterval: () => (page.timer = undefined),
    });
    const kill = (): void => void running.delete(page);
    return { dataset, reloads, kill, close: (): void => void (events.dispatchEvent(new Event('pagehide')), kill()) };
  }

  return {
    open,
    deliver: (): void => {
      while (messages.length > 0) messages.shift()!();
    },
    wait: (time: number): void => {
      now += time;
      for (const { timer } of running) timer?.();
    },
  };
}

const signedIn = (visit: object = ann): Map<string, string> => new Map([[key, JSON.stringify(visit)]]);

test.each([
  ['close', 10_000, 'ann'],
  ['kill', 10_000, 'ann'],
  ['close', minute, ''],
  ['kill', minute, ''],
  ['kill', -minute, ''],
] as const)('after a %s and %i ms, a tab that comes back shows the profile "%s"', (stop, time, profile) => {
  const [{ open, wait }, tab] = [newBrowser(), signedIn()];
  const page = open(tab);
  wait(60 * minute);
  page[stop]();
  wait(time);
  expect([open(tab).dataset['profile'], tab.has(key)]).toEqual([profile, profile !== '']);
});

test('restored tabs don’t sign each other in, but one that kept running does', () => {
  const [{ open, wait, deliver }, tabs] = [newBrowser(), [signedIn(), signedIn()]];
  const running = open(signedIn());
  for (const tab of tabs) open(tab).kill();
  wait(minute);
  const late = open(tabs[0]!);
  deliver();
  expect([tabs[0]!.has(key), late.reloads]).toEqual([true, ['reload']]);
  for (const page of [running, late]) page.kill();
  wait(minute);
  for (const tab of tabs) open(tab);
  deliver();
  expect(tabs.map((tab) => tab.has(key))).toEqual([false, false]);
});

test.each([
  'swarmbox:rehearsal:3',
  'profile:ann:swarmbox:rehearsal:file',
  'swarmbox:hand-ins',
  'swarmbox:shift-marks',
  'swarmbox:server-password',
  'swarmbox:unsent-line',
  'swarmbox:handover nodes',
])('%s survives a reload and a discarded tab, but not a killed one', (name) => {
  const [{ open, wait }, tab] = [newBrowser(), new Map([[name, 'private']])];
  open(tab).close();
  open(tab).kill();
  wait(minute);
  open(tab, { wasDiscarded: true }).kill();
  expect(tab.has(name)).toBe(true);
  wait(minute);
  open(tab);
  expect(tab.has(name)).toBe(false);
});

test('a tab of an earlier release keeps its visit through a reload, but not when it’s restored', () => {
  const profiles = ['reload', 'back_forward'].map((type) => newBrowser().open(signedIn(), { type }).dataset['profile']);
  expect(profiles).toEqual(['ann', '']);
});

test('a tab that has missed a change of the visit gets it, instead of undoing it', () => {
  const { open, deliver } = newBrowser();
  const tabs = [2, 1].map((changed) => signedIn({ ...ann, changed }));
  for (const tab of tabs) open(tab);
  deliver();
  expect(tabs.map((tab) => JSON.parse(tab.get(key)!) as object)).toMatchObject([{ changed: 2 }, { changed: 2 }]);
});

test('a tab that opens a teacher’s link learns of the other boards without a reload', () => {
  const [{ open, deliver }, tab] = [newBrowser(), new Map<string, string>()];
  open(signedIn({ ...ann, profile: '' }));
  const { dataset, reloads } = open(tab);
  delete dataset['visitState'];
  deliver();
  expect([tab.has(key), reloads]).toEqual([true, []]);
});
