import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { labTime } from '../fixtures.ts';
import { unzipSync } from 'fflate';
import { writeFiles } from '../../../src/publish/write-site.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { challengeWords } from '../../../src/ui/words/sections/challenge.ts';
import { commonWords } from '../../../src/ui/words/sections/common.ts';
import { sharingWords } from '../../../src/ui/words/sections/sharing.ts';
import { violations } from '../../support/axe.ts';
import { challenge, sample } from '../../unit/course/sample.ts';
import { EmbeddedLab } from '../embed-host.ts';
import { serveIn } from '../file-server.ts';
import { pressInLabMenu } from '../lab-menus.ts';
import { swarmbox } from '../starter-course.ts';
import { element, errorsOf, test } from './host-page.ts';

test('an embedded challenge keeps its cause to itself until it is solved, and stores nothing', async ({
  page,
  host,
  baseURL,
}) => {
  const errors = errorsOf(page);
  await host(element(baseURL, '', 'lesson="stuck-at-zero"'));
  const [lab] = await EmbeddedLab.all(page);
  const { frame } = lab!;
  await expect(frame.locator('#poster')).toContainText('The command gave no error');
  await expect(frame.locator('#full')).toHaveAttribute('href', `${baseURL}/en/challenges/stuck-at-zero/#`);
  const cause = /node\.rule|constraints not satisfied/;
  expect(await frame.content()).not.toMatch(cause);

  await lab!.start();
  await expect(frame.locator('.challenge-text_symptom')).toContainText('The command gave no error');
  await frame.locator('.dock_dock .dock_link').click();
  await expect(frame.locator('.goal_checks')).toContainText('api is running 3 tasks');
  await expect(frame.locator('.goal_checks li').nth(1)).toBeInViewport({ ratio: 1 });
  await frame.getByRole('button', { name: en.hint, exact: true }).click();
  await expect(frame.locator('.goal_hints')).toContainText('Troubleshooting step 3');
  await frame.getByRole('tab', { name: en.cluster }).click();
  await expect(frame.locator('.machines_map')).toContainText('0/3\u2002Pending');
  expect(await frame.content()).not.toMatch(cause);

  await frame.getByRole('button', { name: en.text, exact: true }).click();
  await lab!.type('docker service update -d --constraint-rm node.rule==worker --constraint-add node.role==worker api');
  await lab!.passTimeUntil(frame.locator('.challenge-text_report'));
  await expect(frame.locator('.challenge-text_report')).toContainText('The constraint said node.rule');
  expect(await frame.evaluate(() => localStorage.length)).toBe(0);
  expect(errors).toEqual([]);
});

test(
  'a loose cable is hidden in a sandboxed frame too, and mended on its map',
  { tag: '@full' },
  async ({ page, host, baseURL }) => {
    const address = `${baseURL}/embed/v1/ko/sometimes/?text=full`;
    await host(`<iframe title="Lab" sandbox="allow-scripts" src="${address}" width="1100" height="680"></iframe>`);
    const [lab] = await EmbeddedLab.all(page);
    await lab!.start();
    const { frame } = lab!;
    const guide = frame.getByRole('link', { name: challengeWords.ko.guide });
    await expect(guide).toHaveAttribute('href', `${baseURL}/ko/guide/diagnosis/`);
    const worker = frame.getByRole('group', { name: 'swarm-worker1', exact: true });
    await expect(worker).toContainText('Ready');
    await expect(frame.locator('.host_faulty')).toHaveCount(0);
    await worker.getByRole('button', { name: commonWords.ko.moreActions.replace('{host}', 'swarm-worker1') }).click();
    await expect(worker.getByRole('combobox', { name: /swarm-worker2/ })).toHaveValue('unknown');
    await worker.getByRole('button', { name: /swarm-worker2.*꽂기/ }).click();
    await expect(frame.locator('.challenge-text_report')).toContainText(challengeWords.ko.noCommands, labTime);
  },
);

test(
  'axe finds nothing in a challenge, before or after it is solved',
  { tag: '@full' },
  async ({ page, host, baseURL }) => {
    const lab = element(baseURL, '', 'lesson="half-and-half" text="full"');
    await host(`<main style="width: 688px"><h1>Try it</h1>${lab}</main>`);
    const [embedded] = await EmbeddedLab.all(page);
    const found = (): Promise<string[]> => violations(page, { frames: true });
    await embedded!.frame.locator('#run').waitFor();
    expect(await found()).toEqual([]);
    await embedded!.start();
    await embedded!.type('docker service rollback -d web');
    await embedded!.passTimeUntil(embedded!.frame.locator('.challenge-text_report'));
    expect(await found()).toEqual([]);
  },
);

test("no challenge's poster prints its solution", { tag: '@full' }, () => {
  for (const id of globSync('*', { cwd: 'content/challenges' }))
    expect(readFileSync(`dist/embed/v1/en/${id}/index.html`, 'utf8'), id).toContain('<pre class="frame_paper"></pre>');
});

test("a challenge's page shares code that works, and a package", { tag: '@full' }, async ({ page, host, baseURL }) => {
  const w = sharingWords.en;
  await page.goto('/en/challenges/ghosts/');
  await pressInLabMenu(page, en.shareLab);
  await page.getByText(w.embedChallenge).click();
  const code = await page.getByRole('textbox', { name: w.element }).inputValue();
  expect(code).toContain(`<a href="${baseURL}/en/challenges/ghosts/">`);
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: w.package }).click();
  expect(Object.keys(unzipSync(readFileSync(await (await saving).path())))).toContain('ghosts.html');

  await host(code);
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await expect(lab!.frame.locator('.challenge-text_symptom')).toBeVisible();
});

test(
  "an author's challenge is embedded from their site, and packaged on request",
  { tag: '@full' },
  async ({ page, host }) => {
    const [course, site, zip] = ['course', 'site', 'course.zip'].map((name) => test.info().outputPath(name)) as [
      string,
      string,
      string,
    ];
    writeFiles(course, Object.entries<string>({ ...sample, ...challenge() }));
    swarmbox('build', course, '--out', site, '--url', 'https://learn.example/');
    const read = (file: string): string => readFileSync(join(site, file), 'utf8');
    expect(read('en/challenges/gone/index.html')).toContain('href="https://learn.example/oembed/en/gone.json"');
    expect(read('oembed/en/gone.json')).toContain('https://learn.example/embed/v1/en/gone/');
    swarmbox('scorm', course, zip);
    expect(Object.keys(unzipSync(readFileSync(zip))).filter((name) => name.includes('gone'))).toEqual([]);
    swarmbox('scorm', course, zip, '--challenges');
    writeFiles(join(site, 'lms'), Object.entries(unzipSync(readFileSync(zip))));

    const server = await serveIn('/mine/', site);
    try {
      const opens = [
        () => host(element(server.address.slice(0, -1), '', 'lesson="gone"')),
        () => page.goto(`${server.address}lms/gone.html`),
      ];
      for (const open of opens) {
        await open();
        const [lab] = await EmbeddedLab.all(page);
        await lab!.start();
        await expect(lab!.frame.locator('.challenge-text_symptom')).toContainText('Nobody can reach the shop.');
        // This course has no troubleshooting guide.
        await expect(lab!.frame.locator('.lesson-text_step a')).toHaveCount(0);
        await lab!.type('docker service scale -d shop=2');
        await lab!.passTimeUntil(lab!.frame.getByText('Someone scaled it to zero.'));
      }
    } finally {
      server.close();
    }
  },
);
