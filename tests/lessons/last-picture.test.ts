import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import type { View } from '../../src/lab/index.ts';
import { endPages, forgetStored, openPage, type OpenPage } from '../lesson-page/page.ts';
import { lessons } from './lessons.ts';

/* Whoever comes back sees the lab as it was left, while it is replayed. */

beforeEach(forgetStored);
afterAll(endPages);

const { lesson } = lessons.find((each) => each.lesson.id === 'self-healing')!;
const step = lesson.steps[0]!.id;
const address = { hash: `#${step}` };
const worker = 'swarm-worker1';
const patiently = { timeout: 30_000, interval: 5 };

const servicesIn = (view: View | undefined): string[] =>
  Object.values(view?.swarm?.services ?? {}).map(({ name }) => name);

/** A page with a new service, and with output in two terminals. */
async function openUsed(): Promise<OpenPage> {
  const page = await openPage(lesson, address);
  await page.reaches(step);
  await page.types('echo there$((1+1))', 'there2', worker);
  await page.types('docker service create -d --name extra nginx; echo here$((1+1))', 'here2');
  return page;
}

/** Opens the page again, and does something in it as soon as its replay has begun. */
async function comeBack<T>(during: (page: OpenPage) => T): Promise<[OpenPage, T]> {
  const page = await openPage(lesson, address);
  await new Promise<void>((begun) => page.connection.replaying.subscribe((now) => now && begun()));
  expect(page.printed()).toBe('');
  const seen = during(page);
  await page.reaches(step);
  return [page, seen];
}

const looks = ({ connection, terminals }: OpenPage) => ({
  services: servicesIn(connection.view.value),
  rows: connection.lastPicture.value?.terminals,
  host: terminals.activeHost.value,
});

test('the map and all terminals are there before the replay has printed anything, and give way to the lab', async () => {
  const left = await openUsed();
  left.terminals.showTerminal(worker);
  await left.leave();
  const [page, seen] = await comeBack(looks);
  expect(seen.services).toContain('extra');
  expect(seen.rows?.get(page.host)).toContain('here2');
  expect(seen.rows?.get(worker)).toContain('there2');
  expect(seen.host).toBe(worker);
  expect(looks(page)).toEqual({ ...seen, rows: undefined });
  await page.leave();
});

test('a fault that is caused on the picture happens after all that was saved', async () => {
  await (await openUsed()).leave();
  const [page] = await comeBack(({ connection }) => connection.input({ type: 'power', host: worker, on: false }));
  await vi.waitFor(() => expect(page.connection.latestView()!.hosts[worker]!.powered).toBe(false), patiently);
  expect(page.printed(worker)).toContain('there2');
  const types = page.script.presentScript()!.lines.map(({ input }) => input.type);
  expect(types.indexOf('power')).toBeGreaterThan(types.lastIndexOf('terminal.input'));
  await page.leave();
});

test('the map of another build is not drawn, since its view may lack fields; its terminals are shown', async () => {
  await (await openUsed()).leave();
  const { loadLab, saveLab } = await import('../../src/site/state/saved-labs.ts');
  const saved = (await loadLab(lesson.id))!;
  await saveLab(lesson.id, { ...saved, picture: { ...saved.picture!, build: 'an earlier one' } });
  const [page, seen] = await comeBack(looks);
  expect(seen.services).toEqual([]);
  expect(seen.rows?.get(page.host)).toContain('here2');
  await page.leave();
});

test('a picture has the map as it was drawn, so it gives away no cause that a challenge hides', async () => {
  const left = await openUsed();
  const { drawn } = await import('../../src/site/state/layout.ts');
  drawn.value = (view) => ({ ...view, swarm: { ...view.swarm!, services: {} } });
  await left.leave();
  const [page, seen] = await comeBack(({ connection }) => connection.view.value);
  expect(seen?.swarm?.services).toEqual({});
  await page.leave();
});

test('the way from an earlier moment to the present shows the present at once', async () => {
  const page = await openUsed();
  page.script.saveScript();
  page.timeline.goTo(page.timeline.timelineMarks()[0]!.at);
  expect(page.connection.lastPicture.value).toBeUndefined();
  await vi.waitFor(() => {
    expect(page.connection.replaying.value).toBe(false);
    expect(servicesIn(page.connection.view.value)).not.toContain('extra');
  }, patiently);
  page.timeline.goTo(page.timeline.timelineEnd());
  expect(looks(page).services).toContain('extra');
  expect(looks(page).rows?.get(page.host)).toContain('here2');
  await page.reaches(step);
  await page.leave();
});
