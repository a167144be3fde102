import { expect } from '@playwright/test';
import { linkFragment } from '../../../src/features/classroom/ui/state/write-link.ts';
import { classWords } from '../../../src/features/classroom/words/index.ts';
import { agendaWords } from '../../../src/features/plans/words/index.ts';
import { linesToText } from '../../../src/sharing/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { commonWords } from '../../../src/ui/words/sections/common.ts';
import { timelineWords } from '../../../src/ui/words/sections/timeline.ts';
import { violations } from '../../support/axe.ts';
import { forgetfulShop } from '../../support/forgetful-shop.ts';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';
import { startClassServer } from './class-server.ts';
import { joinAndContinue, startClass, teachLink } from './signing-in.ts';
import { command, learner, lesson, minute, now, stageClass } from './staged-class.ts';

const w = classWords.en;
const address = 'board/#calm-otter-47.key';
const whole = { ratio: 0.99 };
test.use({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });

test('24 learners, their whole commands and the hint box are in view', async ({ page }) => {
  const working = Array.from({ length: 23 }, (_, i) => learner(`Learner ${i + 1}`));
  await stageClass(page, {
    rows: [...working, learner('Ada', { heldSince: now - 9 * minute })],
    term: { endsAt: now + 60 * minute },
    lasting: [
      {
        type: 'agenda',
        at: 0,
        since: now,
        items: [{ kind: 'lesson', title: lesson.title, minutes: 30, folder: lesson.id }],
      },
    ],
  });
  for (const locale of ['en', 'ko'] as const) {
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.goto(`/${locale}/${address}`);
    await expect(page.getByRole('rowheader')).toHaveText(['Ada', ...working.map(({ name }) => name)]);
    await expect(page.getByRole('row').last()).toBeInViewport(whole);
    await expect(page.getByText(command)).toHaveCount(23);
    await expect(page.getByText(command).last()).toBeInViewport(whole);
    await expect(page.getByRole('textbox', { name: classWords[locale].hintFor })).not.toHaveValue('');
    await expect(page.locator('.learner-panel_hint-box')).toBeInViewport(whole);
    await page.setViewportSize({ width: 1280, height: 720 });
    await expect(page.locator('.learner-panel_hint-box')).toBeInViewport(whole);
  }
});

test('the teacher keeps their place while the class moves', { tag: '@full' }, async ({ page }) => {
  const report = await stageClass(page, {
    rows: [learner('Ada', { hand: true }), learner('Ben'), learner('Cho'), learner('Dan')],
    term: { endsAt: now + 30 * minute },
  });
  await page.goto(`/en/${address}`);
  const [hint, ada] = [
    page.getByRole('textbox', { name: w.hintFor }),
    page.getByRole('button', { name: 'Ada', exact: true }),
  ];
  await page.getByRole('button', { name: w.suggestions[3] }).click();
  await expect(hint).toHaveValue(/docker service scale/);
  await hint.fill('My own words');
  await ada.focus();
  report({
    rows: [
      learner('Ada', { seen: now - 3 * 1440 * minute }, { step: lesson.steps[2]!.id }),
      learner('Ben'),
      learner('Cho'),
      learner('Dan', { heldSince: now - 9 * minute }, { lesson: 'jobs' }),
    ],
  });
  await expect(page.getByRole('rowheader')).toHaveText(['Dan', 'Ben', 'Cho', 'Ada']);
  await expect(page.locator('tr[aria-current]')).toContainText('last seen 3 days ago');
  await expect(ada).toBeFocused();
  await expect(hint).toHaveValue('My own words');
  expect(await violations(page)).toEqual([]);

  await page.getByRole('button', { name: fill(w.endsOn, { date: '' }) }).click();
  await page.reload();
  await expect(page.getByRole('tab', { selected: true })).toHaveText(w.tabs.settings);
  await page.getByRole('tab', { selected: true }).press('Home');
  await expect(page.locator('tr[aria-current]')).toContainText('Ada');

  await page.setViewportSize({ width: 390, height: 844 });
  await expect(hint).toHaveCount(0);
  await ada.press('Enter');
  await expect(hint).toBeInViewport(whole);
  expect(await violations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(ada).toBeFocused();
});

test('the projector shows an exam’s clock and counts, but no names', { tag: '@full' }, async ({ page }) => {
  const exam = { type: 'shift', shift: '1-easy-2-1', since: now - 10.25 * minute } as const;
  const rows = [
    learner('Ada', { extraMinutes: 15 }, { shift: { id: exam.shift, index: 1, seconds: 60 } }),
    learner('Ben'),
  ];
  const report = await stageClass(page, { rows, lasting: [exam] });
  await page.goto(`/en/${address}`);
  await expect(page.getByRole('row', { name: 'Ada' })).toContainText('Incident 2 of 2');
  await page.getByRole('button', { name: w.big }).click();
  await expect(page.locator('.projector_places b')).toHaveText(['1', '0', '1', '0']);
  await expect(page.locator('.projector_projector')).not.toContainText(/Ada|Ben|Prediction/);
  await expect(page.getByRole('timer')).toContainText(`${w.timeElapsed} 10:`);
  report({ lasting: [{ ...exam, minutes: 30 }] });
  await expect(page.getByRole('timer')).toContainText(`${w.timeLeft} 19:`);
  report({ lasting: [{ ...exam, minutes: 10 }] });
  await expect(page.getByRole('timer')).toHaveText(agendaWords.en.timeUp);
  expect(await violations(page)).toEqual([]);
});

test(
  'the timeline rewinds a learner’s lab, and catches up afterwards',
  { tag: '@full' },
  async ({ page: board, browser }) => {
    const server = await startClassServer();
    const page = await browser.newPage();
    try {
      const site = `http://127.0.0.1:${server.port}/en`;
      await board.goto(teachLink(server));
      await board.getByRole('combobox', { name: w.lesson }).selectOption(lesson.id);
      await startClass(board);
      await page.goto(`${site}/join/#${await board.locator('.class_code').textContent()}`);
      await joinAndContinue(page);
      const manager = new HostTerminal(page, 'swarm-manager');
      const screen = board.locator('.xterm-rows');
      await manager.enter();
      await manager.run('echo one-$((1))');
      await expect(screen).toContainText('one-1');
      await board.getByRole('slider').press('Home');
      await expect(screen).not.toContainText('one-1');
      await manager.run('echo two-$((2))');
      await expect(board.getByRole('table')).toContainText('echo two');
      await expect(screen).not.toContainText('two');
      await board.getByRole('button', { name: timelineWords.en.now, exact: true }).click();
      await manager.run('echo three-$((3))');
      await expect(screen).toContainText('three-3');
      expect((await screen.textContent())!.match(/(one|two|three)-\d/g)).toEqual(['one-1', 'two-2', 'three-3']);
      expect(await violations(board)).toEqual([]);
    } finally {
      await page.close();
      server.stop();
    }
  },
);

test(
  'at 200 % zoom, a learner reaches the terminal and sees the whole class bar',
  { tag: '@full' },
  async ({ page }) => {
    await page.setViewportSize({ width: 683, height: 384 });
    await page.goto(`/en/${lesson.id}/${linkFragment({ seed: 'homework' })}`);
    const bar = (await page.locator('.class_class-bar').boundingBox())!;
    const rail = (await page.locator('.phone_mbar').boundingBox())!;
    expect.soft(bar.x).toBeGreaterThanOrEqual(rail.x + rail.width);
    await page.getByRole('link', { name: commonWords.en.skipTerminal }).press('Enter');
    await expect(page.locator('.terminal_screen:not([hidden])')).toBeFocused();
  },
);

test('a project’s tasks are in view on a small laptop, and the steps’ counts have a label', async ({ page }) => {
  const { script, until } = await forgetfulShop();
  const { header, lines } = script;
  const parts = [{ first: 0, since: header.start, lines: linesToText(lines, header.start) }];
  await page.route(/\/class\/lab/, (route) => route.fulfill({ json: { lab: 1, header, now: until, parts } }));
  await stageClass(page, { rows: [learner('Ada', { lab: 1 }, { lesson: 'shop-servers', step: 'survive' })] });
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`/en/${address}`);
  await expect(page.locator('.learner-table_learner-table thead')).toContainText(w.stepLabels.count);
  await expect(page.locator('.learner-panel_mirror .xterm-rows')).toContainText('3/3', labTime);
  await expect(page.locator('.learner-panel_mirror [data-diagram] .visitors_entrance')).toBeAttached();
  // The caption lies over the bottom of the map.
  const boxOf = async (selector: string) => (await page.locator(selector).first().boundingBox())!;
  await expect(async () => {
    const [task, caption] = [
      await boxOf('.learner-panel_mirror .host_host .workload-marks_cell'),
      await boxOf('.learner-panel_mirror .diagram_diagram-caption'),
    ];
    expect(task.y + task.height).toBeLessThan(caption.y);
  }).toPass({ timeout: 20_000 });
});
