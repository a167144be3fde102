import { expect, test, type Locator, type Page } from '@playwright/test';
import { classWords } from '../../src/features/classroom/words/index.ts';
import { incidentWords } from '../../src/features/on-call/words/index.ts';
import { rehearsalWords } from '../../src/features/rehearsal/words/index.ts';
import { reviewWords } from '../../src/features/review/words/index.ts';
import { commonWords } from '../../src/ui/words/sections/common.ts';
import { startClassServer } from '../e2e/classroom/class-server.ts';
import { EmbeddedLab, openHost } from '../e2e/embed-host.ts';
import { serveIn } from '../e2e/file-server.ts';
import { HostTerminal } from '../e2e/host-terminal.ts';
import { buildStarterCourse } from '../e2e/starter-course.ts';
import type { Visit } from './visit.ts';

/** Brings pages into the state in which people see them, and has them photographed. */
type Stop = (visit: Visit) => Promise<void>;

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

/** Waits for the manager's prompt, and runs commands there. */
async function run(page: Page, ...lines: readonly string[]): Promise<void> {
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.expectPrompt();
  for (const line of lines) {
    await manager.screen.click();
    await page.keyboard.insertText(line);
    await manager.submit(line);
  }
}

/** A stop at pages that need no preparation, given by the names of their scenes. */
const pages =
  (paths: Readonly<Record<string, string>>): Stop =>
  async (visit) => {
    for (const [scene, path] of Object.entries(paths)) {
      await visit.open(path);
      await visit.shoot(scene);
    }
  };

/** A stop at a page with a lab, after some commands. */
const lab =
  (scene: string, path: string, ...lines: readonly string[]): Stop =>
  async (visit) => {
    await visit.open(path);
    await run(visit.page, ...lines);
    await visit.shoot(scene);
  };

export const stops: Readonly<Record<string, Stop>> = {
  async home(visit) {
    await visit.open('');
    await expect(visit.page.locator('html[data-prompt]')).toBeAttached();
    await visit.shoot('home');
    await visit.page.locator('.home-lab_opens-terminal').click();
    await run(visit.page, 'docker service ls');
    await visit.shoot('home-terminal');
  },

  async story(visit) {
    await visit.open('guide/how-swarm-works/');
    await visit.shoot('story');
    const frame = visit.page.locator('iframe[src*="/release/"]');
    await frame.scrollIntoViewIfNeeded();
    await expect(frame.contentFrame().locator('[aria-busy=false] [data-diagram]')).toBeVisible();
    await visit.shoot('story-figure');
  },

  async lesson(visit) {
    const { page, language } = visit;
    await visit.open('service-modes/#scale-up');
    await run(page, 'docker service scale -d myweb=3', 'docker service ps myweb');
    await visit.shoot('lesson', [commonWords[language].lab]);
  },

  async why(visit) {
    const { page, language } = visit;
    await visit.open('service-modes/#scale-up');
    await run(
      page,
      'docker service scale myweb=3',
      'docker node update --availability drain swarm-worker1',
      'sleep 8; curl localhost:81',
    );
    await page.locator('.host_host .workload-marks_cell:not(.workload-marks_past)').last().click();
    await visit.shoot('why-buttons', [commonWords[language].lab]);
    await page.locator('.diagram_diagram-caption .why_ask-why').first().click();
    await expect(page.locator('.why_why-chain')).toBeVisible();
    await visit.shoot('why');
    await page.locator('button.why_why-time').last().click();
    await visit.shoot('why-past');
  },

  async menu(visit) {
    await visit.open('glossary/');
    await visit.page.locator('[data-opens="menu"]:visible').first().click();
    await expect(visit.page.getByRole('dialog').getByRole('link').first()).toBeVisible();
    await visit.shoot('menu');
  },

  challenge: lab('challenge', 'challenges/stuck-at-zero/', 'docker service ps api'),

  async playground(visit) {
    await visit.open('lab/');
    await run(visit.page, 'docker stack services shop');
    await visit.shoot('playground', [(await visit.page.locator('.phone_mbar span').first().textContent())!]);
  },

  async rehearsal(visit) {
    await visit.open('rehearse/');
    const w = rehearsalWords[visit.language];
    const example = visit.page.getByRole('button', { name: w.project.start.example });
    await expect(example).toBeVisible();
    await visit.shoot('rehearsal-start');
    await example.click();
    const questions = visit.page.locator('.conversion_choices');
    await expect(questions.first()).toBeVisible();
    await visit.shoot('rehearsal-questions');
    for (const i of [0, 1]) await questions.nth(i).getByRole('button').first().click();
    const watch = visit.page.getByRole('button', { name: w.watch.open });
    await expect(watch.first()).toBeEnabled({ timeout: 120_000 });
    await visit.shoot('rehearsal-report');
  },

  async 'on-call'(visit) {
    const { page, language } = visit;
    const { goal, confirm } = incidentWords[language];
    await visit.open('on-call/');
    await expect(page.locator('a[href^="#incident="]').first()).toBeVisible();
    await visit.shoot('on-call-start');
    await visit.open('on-call/#incident=1-easy-1');
    await run(page, 'docker service ls');
    await visit.shoot('incident');
    await button(page, goal.giveUp).click();
    await page.getByRole('dialog').getByRole('button', { name: confirm.giveUpAction }).click();
    await expect(page.locator('.incident-review_incident-review')).toBeVisible();
    await visit.shoot('incident-review');
  },

  async review(visit) {
    await visit.page.addInitScript(() => {
      const days = { '2025-01-01': { hints: 0, solved: true } };
      for (const lesson of ['services-and-tasks', 'service-modes', 'self-healing', 'nodes'])
        localStorage.setItem(`swarmbox:review:${lesson}`, JSON.stringify({ days }));
    });
    await visit.open('review/');
    await expect(visit.page.locator('.practice_tasks > li')).toHaveCount(3);
    await visit.shoot('review');
    await visit.page.getByRole('link', { name: reviewWords[visit.language].start }).first().click();
    await run(visit.page, 'docker service ls');
    await visit.shoot('review-task');
  },

  async workshop(visit) {
    await visit.open('workshop/');
    const preview = visit.page.frameLocator('.workshop_stage iframe:not(.workshop_loading)');
    await expect(preview.locator('.xterm-rows')).toContainText('root@');
    await visit.shoot('workshop');
  },

  async plans(visit) {
    await pages({ teach: 'teach/', plan: 'teach/half-day/', handout: 'teach/handouts/service-modes/' })(visit);
    await lab('slides', 'self-healing/?slides', 'docker service ls')(visit);
  },

  async classroom(visit) {
    const { page, language } = visit;
    const server = await startClassServer({ rehearse: 24 });
    visit.cleanUps.push(server.stop);
    const site = `http://127.0.0.1:${server.port}/`;
    const { code, key } = server.rehearsal!;
    await visit.open(`join/#${code}`, site);
    await page.getByRole('textbox', { name: classWords[language].name }).fill({ ko: '김하늘', en: 'Ada' }[language]);
    await visit.shoot('join');
    await visit.open(`board/#${code}.${key}`, site);
    await expect(page.getByRole('rowheader')).toHaveCount(24);
    await expect(page.getByRole('cell', { name: classWords[language].solved }).nth(2)).toBeAttached();
    await visit.shoot('class-board');
    await page.getByRole('rowheader').first().getByRole('button').click();
    await expect(page.locator('.learner-panel_learner-panel .xterm-rows')).toContainText('root@');
    await visit.shoot('class-learner');
    await page.keyboard.press('Escape');
    for (const [id, name] of Object.entries(classWords[language].tabs).slice(1)) {
      await page.getByRole('tab', { name }).click();
      await visit.shoot(`class-tab-${id}`);
    }
    await button(page, classWords[language].big).click();
    await expect(page.locator('.projector_projector')).toBeVisible();
    await visit.shoot('projector');
  },

  async embed(visit) {
    const { page, language } = visit;
    const host = await openHost(`<script src="${test.info().project.use.baseURL}/embed/v1/embed.js"></script>
      <main lang="${language}" style="max-width: 760px; margin: auto; font-family: sans-serif">
        <h1>A blog post</h1><swarm-lab lesson="rolling-updates" step="update"></swarm-lab>
      </main>`);
    visit.cleanUps.push(host.close);
    await page.goto(host.address);
    const [embedded] = await EmbeddedLab.all(page);
    await expect(embedded!.frame.locator('#run')).toBeVisible();
    await visit.shoot('embed-poster');
    await embedded!.start();
    await embedded!.type('docker service ls');
    await embedded!.expectRow(/^ID +NAME/);
    await visit.shoot('embed');
    await embedded!.type('curl 192.168.99.102:81');
    await embedded!.frame.locator('.diagram_diagram-caption .why_ask-why').click();
    await expect(embedded!.frame.locator('.why_why-chain')).toBeVisible();
    await visit.shoot('embed-why');
  },

  async starter(visit) {
    const server = await serveIn('/course/', buildStarterCourse(test.info().outputPath()));
    visit.cleanUps.push(server.close);
    await visit.open('', server.address);
    await visit.shoot('starter-home');
    await visit.open('first-service/', server.address);
    await run(visit.page, 'docker service create -q --name web --replicas 2 nginx');
    await visit.shoot('starter-lesson');
  },

  async manual(visit) {
    await visit.open('docs/');
    await visit.shoot('manual');
    // The manual's pages are in English only.
    if (visit.language === 'en') await pages({ 'manual-page': 'docs/classroom/' })(visit);
  },

  async guide(visit) {
    await visit.open('guide/common-errors/');
    await new HostTerminal(visit.page, 'swarm-worker1').expectPrompt();
    await visit.shoot('guide');
  },

  reference: pages({
    commands: 'commands/',
    glossary: 'glossary/',
    emulated: 'emulated/',
    laptop: 'real/laptop/',
    'laptop-lesson': 'real/laptop/placement/',
  }),
  'not-found': pages({ 'not-found': 'no-such-page/' }),
};
