import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, type Page } from '@playwright/test';
import { expectingLearner } from '../../../src/embed/scorm/expected-learner.ts';
import { unzipSync } from 'fflate';
import { loadCourse } from '../../../src/course/index.ts';
import { storageLimit } from '../../../src/embed/scorm/progress.ts';
import { asCommand } from '../../../src/lessons/index.ts';
import { withRole } from '../../../src/lessons/model/roles.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { embedWords } from '../../../src/ui/words/sections/embed.ts';
import { scormWords } from '../../../src/ui/words/sections/scorm.ts';
import { sharingWords } from '../../../src/ui/words/sections/sharing.ts';
import { EmbeddedLab } from '../embed-host.ts';
import { labTime, test, testOnDisk } from '../fixtures.ts';
import { pressInLabMenu } from '../lab-menus.ts';
import { readLesson } from '../../support/content.ts';

const jobs = await readLesson('jobs');

/* Tests a course package in a learning system, which `scorm-again` simulates. */

const types: Readonly<Record<string, string>> = {
  html: 'text/html',
  js: 'text/javascript',
  css: 'text/css',
  xml: 'text/xml',
};

let files: Record<string, Uint8Array>;
let server: Server;
let origin = '';

// The packages are files, which all tests share: two workers would write them at the same time.
test.describe.configure({ mode: 'default' });
test.beforeAll(async () => {
  execFileSync('npm', ['run', '-s', 'build:scorm', '--', 'jobs', 'first-swarm', 'course', 'half-and-half']);
  files = unzipSync(readFileSync('scorm/jobs-en.zip'));
  const firstLesson = unzipSync(readFileSync('scorm/first-swarm-en.zip'));
  const others: Record<string, typeof files> = {
    first: firstLesson,
    challenges: unzipSync(readFileSync('scorm/half-and-half-en.zip')),
    course: unzipSync(readFileSync('scorm/course-en.zip')),
  };
  const system = `<!doctype html><title>Learning system</title><script src="/scorm12.js"></script>
    <script>
      const kept = JSON.parse(localStorage.getItem('cmi') ?? '{}');
      window.API = new Scorm12API({ autocommit: false, logLevel: 5 });
      API.loadFromJSON(kept);
      for (const event of ['LMSCommit', 'LMSFinish'])
        API.on(event, () => localStorage.setItem('cmi', JSON.stringify(API.renderCMIToJSONObject().cmi)));
      const set = API.LMSSetValue.bind(API);
      window.values = {};
      API.LMSSetValue = (name, value) => (values[name] = set(name, value) === 'true' ? value : 'refused');
    </script><iframe style="width: 1200px; height: 800px"></iframe>
    <script>document.querySelector('iframe').src = location.hash.slice(1) || '/package/jobs.html';</script>`;
  server = createServer(({ url = '' }, response) => {
    const path = url.replace(/\?.*/, '');
    const [, folder = '', name = ''] = /^\/(package|first|challenges|course)\/(.*)/.exec(path) ?? [];
    const file = (others[folder] ?? files)[name];
    const content =
      path === '/'
        ? system
        : path === '/scorm12.js'
          ? readFileSync('node_modules/scorm-again/dist/scorm12.min.js')
          : file;
    const type = path === '/' ? 'text/html' : types[path.split('.').at(-1)!];
    response.writeHead(content ? 200 : 404, { 'content-type': type ?? 'application/octet-stream' }).end(content);
  });
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
test.afterAll(() => server.close());

interface Core {
  lesson_status: string;
  lesson_location: string;
  score: { raw: string };
}

/** The data that the learning system has stored. */
const kept = async (page: Page): Promise<{ core: Core; suspend_data: string }> =>
  JSON.parse((await page.evaluate(() => localStorage.getItem('cmi')))!) as { core: Core; suspend_data: string };

/** Runs in the page. */
const keptLabs = (): Promise<string> =>
  new Promise((resolve) => {
    const opening = indexedDB.open('swarmbox:scorm-labs');
    opening.onsuccess = () => {
      const all = opening.result.transaction('states').objectStore('states').getAll();
      all.onsuccess = () => resolve(all.result.join());
    };
  });

test('a package starts, resumes and scores in a learning system', { tag: '@full' }, async ({ page }) => {
  await page.goto(origin);
  // The later steps need other hosts, and one has faults.
  for (const [i, step] of jobs.steps.slice(0, 2).entries()) {
    const [lab] = await EmbeddedLab.all(page);
    await lab!.start();
    await expect.poll(async () => (await kept(page)).core.lesson_location).toBe(step.id);
    expect(await page.evaluate(() => (globalThis as unknown as { values: object }).values)).toMatchObject({
      'cmi.core.exit': 'suspend',
      'cmi.core.session_time': expect.stringMatching(/^0000:\d\d:\d\d\.\d\d$/),
    });
    for (const action of step.solution) await lab!.type(asCommand(jobs, action)!.line);
    const score = String(Math.round((100 * (i + 1)) / jobs.steps.length));
    await expect.poll(async () => (await kept(page)).core.score.raw, labTime).toBe(score);
    const { core, suspend_data: data } = await kept(page);
    expect(core.lesson_status).toBe('incomplete');
    expect(data.length).toBeLessThan(storageLimit);
    // A learner who comes back after solving a step goes on with the next one.
    await page.reload();
  }
});

test('a package completes when its last unsolved step is solved', { tag: '@full' }, async ({ page }) => {
  const [first, ...others] = jobs.steps;
  const core = { lesson_status: 'incomplete', lesson_location: first!.id };
  await page.addInitScript(
    (cmi) => window === window.top && localStorage.setItem('cmi', cmi),
    JSON.stringify({ core, suspend_data: `1 @2 ${others.map(({ id }) => id).join(' ')}` }),
  );
  await page.goto(origin);
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  for (const action of first!.solution) await lab!.type(asCommand(jobs, action)!.line);
  await expect
    .poll(async () => (await kept(page)).core, labTime)
    .toMatchObject({ lesson_status: 'completed', score: { raw: '100' } });
});

test('a package warns for as long as the learning system refuses to save', { tag: '@full' }, async ({ page }) => {
  await page.goto(origin);
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await page.evaluate("window.commit = API.LMSCommit; API.LMSCommit = () => 'false'; 0");
  for (const action of jobs.steps[0]!.solution) await lab!.type(asCommand(jobs, action)!.line);
  const warning = page.frameLocator('iframe').getByText(scormWords.en.unsaved);
  await expect(warning).toBeVisible();
  await page.evaluate('API.LMSCommit = commit; 0');
  await expect(warning).toBeHidden({ timeout: 60_000 });
  await expect.poll(async () => (await kept(page)).core.score.raw).toBe(String(Math.round(100 / jobs.steps.length)));
});

test(
  'a package keeps the score of an earlier revision, and resumes at a step that still exists',
  { tag: '@full' },
  async ({ page }) => {
    const solved = '1 init join-one join-two three-columns rotate';
    const core = { lesson_status: 'incomplete', lesson_location: 'on-your-own', score: { raw: '83' } };
    await page.addInitScript(
      (cmi) => window === window.top && localStorage.setItem('cmi', cmi),
      JSON.stringify({ core, suspend_data: solved }),
    );
    await page.goto(`${origin}/#/first/first-swarm.html`);
    const [lab] = await EmbeddedLab.all(page);
    await lab!.start();
    await expect.poll(async () => (await kept(page)).core.lesson_location).toBe('first-service');
    await lab!.type('docker service create -d --name web --replicas 3 -p 8080:80 demo/web:1.0');
    await expect.poll(async () => (await kept(page)).suspend_data).toBe(`1 @2${solved.slice(1)} first-service`);
    expect((await kept(page)).core).toMatchObject({ lesson_status: 'incomplete', score: { raw: '83' } });
  },
);

test(
  'a challenge scores half with its solution, and in full at a later visit without',
  { tag: '@full' },
  async ({ page }) => {
    await page.goto(`${origin}/#/challenges/half-and-half.html`);
    for (const [score, data] of [
      ['50', '1 repair*'],
      ['100', '1 repair'],
    ] as const) {
      const [lab] = await EmbeddedLab.all(page);
      await lab!.start();
      // A challenge has three hints, the last of which turns on "Why?".
      if (score === '50')
        for (const name of [en.hint, en.nextHint, en.nextHint, en.solution])
          await lab!.frame.locator('.btn.dock_hint', { hasText: name }).click();
      await lab!.type('docker service rollback -d web');
      await lab!.passTimeUntil(lab!.frame.locator('.challenge-text_report'));
      await expect
        .poll(() => kept(page))
        .toMatchObject({ core: { lesson_status: 'completed', score: { raw: score } }, suspend_data: data });
      await page.reload();
    }
  },
);

test('the package of the whole course has its numbered lessons, and nothing else', { tag: '@full' }, async () => {
  const course = unzipSync(readFileSync('scorm/course-en.zip'));
  expect(Buffer.from(course['imsmanifest.xml']!).toString()).toContain('identifier="swarmbox-course-en"');
  const listed = [
    ...Buffer.from(course['jobs.html']!)
      .toString()
      .matchAll(/<li><a href="([^"]+)\.html"/g),
  ];
  expect(listed.map(([, id]) => id)).toEqual(withRole((await loadCourse()).lessons, 'lesson').map(({ id }) => id));
});

test(
  'a course is one activity, which resumes in its last lesson with the learner’s cluster',
  { tag: '@full' },
  async ({ page }) => {
    await page.addInitScript(() => {
      if (window === top && !localStorage.getItem('cmi')) localStorage.setItem('cmi', '{"core":{"student_id":"mina"}}');
    });
    await page.goto(`${origin}/#/course/index.html`);
    const player = page.frameLocator('iframe');
    await player.getByText(scormWords.en.contents).click();
    await player.getByRole('link', { name: jobs.title.en, exact: true }).click();
    await expect.poll(async () => (await kept(page)).core.lesson_location).toBe('jobs');
    const [lab] = await EmbeddedLab.all(page);
    await lab!.start();
    await lab!.type('echo $((6*7)) | tee note');
    await lab!.expectRow(/^42$/);
    await expect.poll(() => page.evaluate(keptLabs)).toContain(String.raw`\r`);

    await page.reload();
    await expect(player.locator('[aria-current]')).toHaveText(jobs.title.en);
    const [again] = await EmbeddedLab.all(page);
    await again!.start();
    await again!.type('clear; cat note');
    await again!.expectRow(/^42$/);
    for (const action of jobs.steps[0]!.solution) await again!.type(asCommand(jobs, action)!.line);
    await expect(player.locator('[aria-current] + span')).toHaveText(
      `${Math.round(100 / jobs.steps.length)}%`,
      labTime,
    );
  },
);

test('without a learning system it works, and says that nothing is recorded', async ({ page }) => {
  await page.goto(`${origin}/package/index.html`);
  await expect(page.getByText(scormWords.en.unrecorded)).toBeVisible();
  const [lab] = await EmbeddedLab.all(page);
  await expect(lab!.frame.locator('#cost')).not.toBeEmpty();
  await expect(lab!.frame.locator('#full')).toBeHidden();
  await lab!.start();
  await expect(lab!.frame.locator('.lesson-text_step[data-now] [data-run]').first()).toBeVisible();
});

testOnDisk('an unsent step outlasts a sign-in that clears localStorage, as Moodle’s does', async ({ page }) => {
  await page.addInitScript(() => {
    if (window !== top) return;
    localStorage.clear();
    localStorage.setItem('cmi', JSON.stringify({ core: { student_id: 'mina' } }));
  });
  await page.goto(origin);
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await page.evaluate("API.LMSCommit = () => 'false'; 0");
  for (const action of jobs.steps[0]!.solution) await lab!.type(asCommand(jobs, action)!.line);
  await expect(page.frameLocator('iframe').getByText(scormWords.en.kept)).toBeVisible(labTime);
  await expect(lab!.frame.getByText(embedWords.en.notKept)).toHaveCount(0);
  await page.evaluate(`API.signInAddress = '${origin}/?again'; frames[0].dispatchEvent(new Event('online'))`);
  await page.frameLocator('iframe').getByText(scormWords.en.signedOutKept).getByRole('link').click();
  await page.waitForURL(expectingLearner(`${origin}/?again`, 'mina'));
  await expect.poll(async () => (await kept(page)).suspend_data).toBe(`1 @2 ${jobs.steps[0]!.id}`);
  await expect(page.frameLocator('iframe').getByRole('status')).toContainText(`1 of ${jobs.steps.length} steps`);
});

test('a lab grows where it is, with or without full screen, and warns if it is taken elsewhere', async ({ page }) => {
  await page.goto(origin);
  const [lab] = await EmbeddedLab.all(page);
  const { frame } = lab!;
  const player = frame.parentFrame()!;
  await lab!.start();
  await expect(frame.locator('#full')).toBeHidden();
  await expect(frame.getByRole('button', { name: en.shareLab, includeHidden: true })).toHaveCount(0);
  const size = (): Promise<unknown> => player.evaluate(() => [innerWidth, document.fullscreenElement !== null]);
  for (const obstacle of [
    '',
    'document.documentElement.requestFullscreen = () => Promise.reject(new TypeError())',
    "Object.defineProperty(document, 'fullscreenEnabled', {}); document.documentElement.requestFullscreen = undefined",
  ]) {
    await player.evaluate(`${obstacle}; 0`);
    await frame.getByRole('button', { name: embedWords.en.fullScreen }).click();
    await expect.poll(size).toEqual([page.viewportSize()!.width, obstacle === '']);
    await frame.getByRole('button', { name: embedWords.en.exitFullScreen }).click();
    await expect.poll(size).toEqual([1200, false]);
  }
  await page.goto(frame.url());
  await page.locator('#run').click();
  await expect(page.getByText(scormWords.en.unrecorded)).toBeVisible();
});

test('a lesson’s own page makes the same package', { tag: '@full' }, async ({ page }) => {
  await page.goto('/en/jobs/');
  await pressInLabMenu(page, en.shareLab);
  await page.getByText(sharingWords.en.embed).click();
  await expect(page.getByRole('textbox', { name: sharingWords.en.element })).toHaveValue(
    /<swarm-lab lesson="jobs" lang="en">/,
  );
  expect((await page.getByLabel(sharingWords.en.withText).boundingBox())!.width).toBeLessThan(25);
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: sharingWords.en.package }).click();
  const saved = readFileSync(await (await saving).path());
  expect(Object.keys(unzipSync(saved)).sort()).toEqual(Object.keys(files).sort());
});

test('the command packs one lesson of a course in any of its languages', { tag: '@full' }, () => {
  const course = test.info().outputPath('course');
  for (const id of ['one', 'two']) {
    mkdirSync(`${course}/${id}`, { recursive: true });
    for (const language of ['ja', 'ru'])
      writeFileSync(`${course}/${id}/${language}.md`, `# ${id} in ${language}\n\n## Look\n\nText in ${language}.\n`);
  }
  writeFileSync(
    `${course}/course.yaml`,
    'id: own\ntitle: Own\ndescription: Own\nparts: [{ title: All, lessons: [one, two] }]',
  );
  writeFileSync(`${course}/interface.ru.yaml`, '{}');
  const pack = (id: string): string =>
    spawnSync(process.execPath, [
      'scripts/swarmbox.mjs',
      'scorm',
      `${course}/${id}`,
      `${course}.zip`,
      '--lang',
      'ru',
    ]).stderr.toString();
  expect(pack('three')).toContain('Choose one of: one, two');
  expect(pack('two')).toContain("interface.ru.yaml doesn't apply");
  const packed = unzipSync(readFileSync(`${course}.zip`));
  const titles = Buffer.from(packed['imsmanifest.xml']!)
    .toString()
    .match(/(?<=<title>)[^<]+/g);
  expect(titles).toEqual(['two in ru', 'two in ru']);
  expect(Buffer.from(packed['embed/v1/texts/two.js']!).toString()).toContain('Text in ru');
});

test('a package has the experiments of its lessons', () => {
  const paths = Object.keys(unzipSync(readFileSync('scorm/course-en.zip')));
  expect(paths).toEqual(
    expect.arrayContaining([
      'embed/v1/en/ingress/which-node/index.html',
      'embed/v1/experiments/ingress/which-node/3.js',
      'embed/v1/diagrams/networks.js',
      'embed/v1/figure.js',
    ]),
  );
});

test('every package names its files, and the course stays within what a learning system stores', () => {
  const manifest = Buffer.from(files['imsmanifest.xml']!).toString();
  const named = [...manifest.matchAll(/<file href="([^"]+)"/g)].map(([, file]) => file!);
  expect(named.filter((file) => !(file in files))).toEqual([]);
  // Unless it's configured otherwise, PHP refuses uploads of more than 2 MB.
  for (const language of ['ko', 'en'])
    expect(readFileSync(`scorm/jobs-${language}.zip`).length).toBeLessThan(2_000_000);
});
