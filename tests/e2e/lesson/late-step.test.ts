import { expect, type Locator, type Page } from '@playwright/test';
import { classPrefix } from '../../../src/ui/lab/start/class-fragment.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { labTime, test } from '../fixtures.ts';
import { hold } from '../hold.ts';
import { compose, HostTerminal } from '../host-terminal.ts';
import { phone, tab } from '../phone/phone.ts';

/* A step whose lab has to be prepared first. Holding back the emulator keeps the page in that state. */

const emulator = /\/emulator-[^/]*\.js$/;
const recordings = /\/recorded\//;
const lateStep = '/en/rolling-updates/#peak';

const diagramOf = (page: Page): Locator => page.locator('.diagram_diagram[data-diagram]');
const expectLab = (page: Page): Promise<void> => expect(page.locator('html[data-prompt]')).toBeAttached(labTime);

/** The recordings that a page asks for from now on. */
function watchRecordings(page: Page): string[] {
  const asked: string[] = [];
  page.on('request', (request) => recordings.test(request.url()) && asked.push(request.url()));
  return asked;
}

for (const [what, address] of [
  ['a late step', '/en/service-modes/#new-node'],
  ['a diagnosis', '/en/front-door/#route'],
  ['a challenge', '/en/challenges/stuck-at-zero/'],
] as const)
  test(`${what} shows without the emulator what it shows with it`, async ({ page }) => {
    const release = await hold(page, emulator);
    await page.goto(address);
    const recorded = await diagramOf(page).textContent();
    await release();
    await expectLab(page);
    await expect(diagramOf(page)).toHaveText(recorded!);
  });

test('a diagram holds back the answer to a prediction while earlier steps switch hosts off and on', async ({
  page,
}) => {
  const release = await hold(page, emulator);
  await page.goto('/en/node-failure/#stop-engine');
  const unveil = diagramOf(page).getByRole('button', { name: en.diagrams.unveil });
  await unveil.evaluate((button) => button.setAttribute('data-first', ''));
  await release();
  await expectLab(page);
  await expect(unveil).toHaveAttribute('data-first');
});

test('what is typed meanwhile is shown, Hangul as it is composed, and runs once', async ({ page, context }) => {
  const release = await hold(page, emulator);
  await page.goto(lateStep);
  await expect(diagramOf(page)).toBeVisible();
  const [manager, devtools] = [new HostTerminal(page, 'swarm-manager'), await context.newCDPSession(page)];
  await manager.screen.click();
  await manager.type('echo one\necho ');
  await compose(devtools, ['ㅎ', '하', '한']);
  await devtools.send('Input.imeSetComposition', { text: '그', selectionStart: 1, selectionEnd: 1 });
  await expect(page.locator('.terminal_preparing .terminal_keys')).toHaveText('echo one echo 한그');
  await release();
  await expect.poll(() => manager.lastRow(), labTime).toBe(`${manager.prompt} echo 한`);
  await compose(devtools, ['글']);
  await manager.submit('echo 한글');
  const { prompt } = manager;
  const rows = (await manager.rows()).filter((row) => row !== '');
  expect(rows).toEqual([`${prompt} echo one`, 'one', `${prompt} echo 한글`, '한글', prompt]);
});

test("a line that is begun in the first terminal isn't continued in that of the step", async ({ page }) => {
  const releases = [await hold(page, /\/LessonLab\.[^/]*\.js$/), await hold(page, emulator)];
  await page.goto('/en/node-failure/#stop-engine', { waitUntil: 'commit' });
  const manager = new HostTerminal(page, 'swarm-manager');
  await expect(manager.screen.locator('.xterm')).toBeAttached();
  await manager.screen.click();
  await manager.type('host');
  await releases[0]!();
  await expect(diagramOf(page)).toBeVisible();
  await manager.type('name');
  await expect(page.locator('.terminal_preparing .terminal_keys')).toHaveText('hostname');
  await releases[1]!();
  await manager.submit('hostname');
});

test('without its recording, a late step opens as usual', async ({ page }) => {
  await page.route(recordings, (route) => route.abort());
  const asked = watchRecordings(page);
  await page.goto(lateStep);
  await new HostTerminal(page, 'swarm-manager').expectPrompt();
  await expect(diagramOf(page)).toBeVisible();
  await expect(page.locator('astro-island[ssr]')).toHaveCount(0);
  expect(asked).toHaveLength(1);
});

const classLink = (choices: object): string => `/en/rolling-updates/${classPrefix}${btoa(JSON.stringify(choices))}`;

for (const [what, address] of [
  ['the first lesson', '/en/first-swarm/'],
  ['a class link with a seed', classLink({ seed: 'own' })],
  ['a class link with files', classLink({ files: [{ path: '/root/notes', content: '' }] })],
  ['a review task', '/en/review/rolling-updates/'],
] as const)
  test(`${what} asks for no recording`, async ({ page }) => {
    const asked = watchRecordings(page);
    await page.goto(address);
    await expectLab(page);
    expect(asked).toEqual([]);
  });

test.describe('on a phone', () => {
  test.use(phone);

  test('the picture is there, and a line that Tab has handed over early is completed once', async ({ page }) => {
    const release = await hold(page, emulator);
    await page.goto(lateStep);
    await tab(page, 'lab').tap();
    await expect(diagramOf(page)).toBeVisible();
    const field = page.locator('.typing_phone-input input');
    await field.fill('docker ser');
    await page.getByRole('button', { name: 'Tab', exact: true }).tap();
    await release();
    const manager = new HostTerminal(page, 'swarm-manager');
    await expect.poll(() => manager.lastRow(), labTime).toBe(`${manager.prompt} docker service`);
    await expect(field).toHaveValue('docker service ');
  });
});
