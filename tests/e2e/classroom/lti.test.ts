import { expect, type Page } from '@playwright/test';
import { Lms, role } from '../../support/lms.ts';
import { labTime, test as base } from '../fixtures.ts';
import { swarmbox } from '../starter-course.ts';
import { startClassServer, type ClassServer } from './class-server.ts';

/* The LMS is another site than the class server, so its frames are third parties. */

const test = base.extend<{ course: { lms: Lms; server: ClassServer } }>({
  course: async ({ page }, use) => {
    const [lms, server] = await Promise.all([Lms.start('localhost'), startClassServer()]);
    lms.users.push(
      { id: 't', name: 'Tess', roles: [role('Instructor')] },
      { id: 'a', name: '', roles: [role('Learner')] },
    );
    const options = ['--address', `http://127.0.0.1:${server.port}`, '--database', server.database];
    const [link] = String(swarmbox('lti', 'invite', lms.origin, ...options)).split('\n');
    await page.goto(lms.registrationUrl(link!));
    await expect(page.getByRole('heading')).toHaveText('The tool is registered');
    await use({ lms, server });
    server.stop();
    lms.close();
  },
});

/** As in a browser that blocks all third-party storage. */
const blockStorageInFrames = (page: Page): Promise<unknown> =>
  page.context().addInitScript(() => {
    const refuse = (): never => {
      throw new DOMException('Access is denied', 'SecurityError');
    };
    if (top !== self)
      for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(self, name, { get: refuse });
  });

/** Of the lesson `service-modes`. */
async function solveFirstStep(page: Page): Promise<void> {
  await expect(page.locator('.xterm-rows').first()).toContainText('root@', labTime);
  await page.locator('.xterm-screen').first().click();
  await page.keyboard.type('docker service create -d --name myweb --replicas 2 -p 80:80 nginx\n');
}

test("a mark gets from a learner's press to the gradebook, through an outage and a kill", async ({
  page,
  browser,
  course: { lms, server },
}) => {
  await blockStorageInFrames(page);
  await page.goto(`${lms.origin}/course?user=t`);
  const frame = page.frameLocator('iframe');
  await frame.getByLabel('Activity').selectOption('service-modes');
  await frame.getByLabel('Points').fill('70');
  await frame.getByRole('button', { name: 'Add to the course' }).click();
  await expect(frame.getByText(/^Added/)).toBeVisible();

  lms.intercept = (path, response) => path.endsWith('/scores') && Boolean(response.writeHead(503).end());
  await page.goto(`${lms.origin}/course?user=a&activity=1`);
  const opening = page.waitForEvent('popup');
  await frame.getByRole('button', { name: 'Open in a new window' }).click();
  const learner = await opening;
  await learner.waitForURL('**/en/service-modes/**');
  await solveFirstStep(learner);

  const teacher = await browser.newPage({ serviceWorkers: 'block' });
  await teacher.goto(`${lms.origin}/open?user=t&activity=1`);
  await teacher.getByRole('tab', { name: 'Marks' }).click();
  await expect(teacher.locator('.lms-delivery_lms-delivery')).toContainText(/isn’t answering.*LMS user a/, labTime);
  await server.restart(60_000);
  lms.now = () => Date.now() + 60_000;
  lms.intercept = undefined;
  await expect(teacher.locator('.lms-delivery_lms-delivery')).toContainText(
    'Every mark has reached the gradebook of Docker 101',
    labTime,
  );
  expect(lms.grades.get('1 a')?.score).toBe(10);
  await teacher.close();
});

test('a teacher confirms before marks stop going to an activity', async ({ page, browser, course: { lms } }) => {
  lms.activities.push({ id: '1', course: '2', custom: { item: 'service-modes' }, max: 100 });
  lms.intercept = (path, response) => path.endsWith('/scores') && Boolean(response.writeHead(500).end());
  await page.goto(`${lms.origin}/open?user=a&activity=1`);
  await solveFirstStep(page);

  const teacher = await browser.newPage({ serviceWorkers: 'block' });
  await teacher.goto(`${lms.origin}/open?user=t&activity=1`);
  await teacher.getByRole('tab', { name: 'Marks' }).click();
  const delivery = teacher.locator('.lms-delivery_lms-delivery');
  await delivery.getByRole('button', { name: /^I’ve deleted/ }).click(labTime);
  await expect(delivery).toContainText(/isn’t answering.*will stay here/);
  await delivery.getByRole('button', { name: 'Stop sending' }).click();
  await expect(delivery).toContainText('The LMS has no grade column for these');
  await teacher.close();
});

test('a frame with storage shows the lesson itself, and offers a window', async ({ page, course: { lms } }) => {
  lms.activities.push({ id: '1', course: '2', custom: { item: 'jobs' } });
  await page.goto(`${lms.origin}/course?user=a&activity=1`);
  const opening = page.waitForEvent('popup');
  await page
    .frameLocator('iframe')
    .locator('.class_class-bar')
    .getByRole('button', { name: 'Open in a new window' })
    .click(labTime);
  const large = await opening;
  await large.waitForURL('**/en/jobs/**');
  await expect(large.locator('.class_class-bar')).toContainText('LMS user a');
});

test('a tab that forgets its session storage during a login opens one activity after another', async ({
  page,
  course: { lms },
}) => {
  // Chromium does this when it reuses the process of a lesson that the tab has just left.
  await page.addInitScript(() => location.pathname.startsWith('/class/') && sessionStorage.clear());
  lms.activities.push(...['jobs', 'nodes'].map((item) => ({ id: item, course: '2', custom: { item } })));
  const secrets = (): Promise<string[]> =>
    page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('swarmbox-lti:')));
  await page.evaluate(() => localStorage.setItem('swarmbox-lti:abandoned', '1 secret'));
  for (const { id } of lms.activities) {
    await page.goto(`${lms.origin}/open?user=a&activity=${id}`);
    await expect(page.locator('.class_class-bar')).toContainText('LMS user a');
    expect([new URL(page.url()).pathname, await secrets()]).toEqual([`/en/${id}/`, []]);
  }
});

test('a launch ends the access of the one before, and leaves no key behind', async ({
  page,
  context,
  course: { lms },
}) => {
  lms.users.push({ id: 'b', name: 'Ben', roles: [role('Learner')] });
  lms.activities.push({ id: '1', course: '2', custom: {} });
  const launch = async (user: string): Promise<Page> => {
    const tab = await context.newPage();
    await tab.goto(`${lms.origin}/open?user=${user}&activity=1`);
    return tab;
  };
  const visited: string[] = [];
  context.on('page', (tab) => tab.on('framenavigated', (frame) => visited.push(frame.url())));
  const teacher = await launch('t');
  await expect(teacher.getByText('Ben')).toBeVisible();

  const first = await launch('a');
  await expect(teacher.getByText(/You aren't signed in/)).toBeVisible();
  await first.getByLabel(/my own computer/).check();
  const second = await launch('b');
  for (const tab of [second, first]) await expect(tab.getByText('you are LMS user a')).toHaveCount(0);
  await expect(second.getByText('you are Ben')).toBeVisible();
  await expect(second.getByText('LMS user a')).toHaveCount(0);
  expect(JSON.stringify(await context.storageState())).not.toMatch(/token|lms-/);

  expect(visited.join()).not.toMatch(/me=|\.lms-/);
  await page.goto(visited.find((address) => address.includes('ticket='))!);
  await expect(page.getByText(/This page has expired/)).toBeVisible();
});
