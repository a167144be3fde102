import { createServer } from 'node:http';
import { expect } from '@playwright/test';
import { EmbeddedLab } from '../embed-host.ts';
import { labTime } from '../fixtures.ts';
import { element, errorsOf, test } from './host-page.ts';

/* Exercises and lessons that a page puts into its lab. */

const exercise = {
  title: 'Scale the shop',
  hosts: 2,
  minutes: 5,
  setup: ['docker service create --name shop nginx'],
  run: ['docker service ls'],
  steps: [
    {
      id: 'three',
      title: 'Three <b>tasks</b>',
      text: 'Scale it:\n\n`docker service scale shop=3`',
      checks: [['conv', 'shop', 3]],
      solution: ['docker service scale shop=3'],
    },
  ],
};
const json = (value: string): string => `<script type="application/json">${value}</script>`;

test('a truncated link says so, and offers no other lab', { tag: '@full' }, async ({ page }) => {
  await page.goto('/embed/v1/en/#exercise=1eJyrVirJLMlJVbJS');
  await expect(page.locator('#said')).toContainText('The exercise in this link cannot be read');
  await expect(page.locator('#run, #poster section').filter({ visible: true })).toHaveCount(0);
});

test('a page supplies its own exercise, and receives events of what its reader does', async ({
  page,
  host,
  baseURL,
}) => {
  const html = element(baseURL, json(JSON.stringify(exercise).replaceAll('<', '\\u003c')));
  await host(`${html}<script>
    heard = [];
    for (const type of ['ready', 'size', 'step', 'check', 'progress', 'complete', 'error'])
      document.querySelector('swarm-lab').addEventListener(type, ({ detail }) => heard.push([type, detail]));
  </script>`);
  const [lab] = await EmbeddedLab.all(page);
  await expect(lab!.frame.locator('#title')).toHaveText('Scale the shop');
  await expect(lab!.frame.locator('#poster .host_host')).toHaveCount(2);
  await expect(lab!.frame.locator('#facts')).toContainText('about 5 min');
  // The set-up has not run yet.
  await expect(lab!.frame.locator('#poster')).not.toContainText('No tasks');
  await lab!.start();
  await lab!.expectRow(/docker service ls$/);
  await expect(lab!.frame.getByRole('heading', { name: 'Three <b>tasks</b>' })).toBeVisible();
  await lab!.frame.getByTitle('Run on swarm-manager').first().click();
  const heard = (): Promise<[string, Record<string, unknown>][]> => page.evaluate('heard');
  await expect
    .poll(async () => (await heard()).at(-1))
    .toEqual(['complete', { step: 'three', left: 0, shown: false, score: 100, answers: [] }]);
  await expect(lab!.frame.locator('.dock_dock.dock_met')).toBeInViewport();
  const types = new Set((await heard()).map(([type]) => type));
  expect([...types].sort()).toEqual(['check', 'complete', 'progress', 'ready', 'size', 'step']);

  const opening = page.waitForEvent('popup');
  await lab!.frame.locator('#full').click();
  const large = await opening;
  const again = new EmbeddedLab(large, large.mainFrame());
  await expect(large.locator('#title')).toHaveText('Scale the shop');
  await again.start();
  await expect(large.locator('#full')).toBeHidden();
  await expect(large.getByRole('heading', { name: 'Three <b>tasks</b>' })).toBeVisible();
  await expect(large.locator('.dock_dock.dock_met')).toBeVisible();
});

test(
  'Next step keeps the reader’s cluster after a solved step, and reports no step that nobody solved',
  { tag: '@full' },
  async ({ page, host, baseURL }) => {
    const steps = ['one', 'two', 'three'].map((id) => ({
      id,
      title: id,
      checks: [['conv', id, 1]],
      solution: [`docker service create -d --name ${id} nginx`],
    }));
    await host(`${element(baseURL, json(JSON.stringify({ hosts: 1, steps })))}<script>
    completed = [];
    document.querySelector('swarm-lab').addEventListener('complete', ({ detail }) => completed.push(detail.step));
  </script>`);
    const [lab] = await EmbeddedLab.all(page);
    await lab!.start();
    await lab!.type(`echo mine > note; ${steps[0]!.solution[0]}`);
    await expect.poll(() => page.evaluate('completed')).toEqual(['one']);
    const next = lab!.frame.locator('.header-controls_step-choice button').last();
    await next.click();
    await expect(lab!.frame.locator('.lesson-text_step[data-now]')).toHaveAttribute('data-step', 'two');
    await lab!.type('cat note');
    await lab!.expectRow(/^mine$/);
    expect(await page.evaluate('completed')).toEqual(['one']);
  },
);

test('an exercise starts at the step that the page names, and an unknown step is reported', async ({
  page,
  host,
  baseURL,
}) => {
  const two = json(JSON.stringify({ hosts: 1, steps: [{ title: 'First' }, { title: 'Second' }] }));
  await host(`${element(baseURL, two, 'step="step-3"')}<script>
    document.querySelector('swarm-lab').addEventListener('error', ({ detail }) => (document.title = detail.message));
  </script>`);
  await expect(page).toHaveTitle('no step "step-3": step-1, step-2');
  const [lab] = await EmbeddedLab.all(page);
  await expect(lab!.frame.locator('#said')).toContainText('There is no step “step-3”');
  await page.evaluate(`document.querySelector('swarm-lab').goto('step-2')`);
  await lab!.start();
  await expect(lab!.frame.getByRole('heading', { name: 'Second' })).toBeVisible();
});

test('on request, a lab shows the whole lesson: commands, predictions, outputs and terms', async ({
  page,
  host,
  baseURL,
}) => {
  const errors = errorsOf(page);
  await host(element(baseURL, '', 'lesson="secrets" text="full"'));
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  const step = lab!.frame.locator('.lesson-text_step[data-now]');
  await step.locator('dfn > a').first().click();
  await expect(step.locator('.prose_means').first()).toBeVisible();
  await page.keyboard.press('Escape');
  // The output answers the prediction, so it appears only once the step is solved.
  const output = step.locator('.prose_out > pre').first();
  await step.locator('.goal_quiz label').first().click();
  await expect(output).toBeHidden();
  await step.locator('[data-run*="secret create"]').first().click();
  await step.locator('[data-run*="secret inspect"]').first().click();
  await expect(lab!.frame.locator('.dock_dock.dock_met')).toBeInViewport();
  await expect(output).toContainText('my_mysql_password');
  await expect(step.locator('.goal_verdict .goal_because')).toBeVisible();
  expect(errors).toEqual([]);
});

test('a set-up that never ends is stopped with a message', { tag: '@full' }, async ({ page, host, baseURL }) => {
  await host(element(baseURL, json(JSON.stringify({ setup: ['tail -f /dev/null'] }))));
  const [lab] = await EmbeddedLab.all(page);
  await lab!.frame.locator('#run').click();
  await expect(lab!.frame.getByRole('alert')).toContainText('never finish');
});

test('hosts and commands can stand in attributes', { tag: '@full' }, async ({ page, host, baseURL }) => {
  await host(element(baseURL, '', 'hosts="2" run="docker service create --name web --replicas 2 nginx"'));
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await lab!.expectRow(/^overall progress: 2 out of 2 tasks$/);
});

test('an exercise reaches a lab whose page comes slowly', { tag: '@full' }, async ({ page, baseURL }) => {
  // Forwards all requests, but delays the end of the frame's page.
  const slow = createServer((request, response) => {
    if (request.url === '/') return void response.end(element('', '', 'hosts="2"'));
    void fetch(`${baseURL}${request.url}`).then(async (answer) => {
      const content = Buffer.from(await answer.arrayBuffer());
      const type = answer.headers.get('content-type') ?? '';
      response.writeHead(answer.status, { 'content-type': type });
      const head = type.startsWith('text/html') ? content.indexOf('</head>') : 0;
      response.write(content.subarray(0, head));
      setTimeout(() => response.end(content.subarray(head)), head > 0 ? 2000 : 0);
    });
  });
  await new Promise<void>((resolve) => slow.listen(0, '127.0.0.1', resolve));
  await page.goto(`http://127.0.0.1:${(slow.address() as { port: number }).port}/`);
  const [lab] = await EmbeddedLab.all(page);
  await expect(lab!.frame.locator('#poster .host_host')).toHaveCount(2);
  slow.close();
});

for (const [language, message] of [
  ['en', 'Did you mean "service"?'],
  ['ko', '혹시 "service" 아닌가요?'],
])
  test(`mistakes in an exercise are named with their places: ${language}`, async ({ page, host, baseURL }) => {
    const wrong = json('{ "steps": [{ "title": "a", "checks": [{ "servce": "web" }] }] }');
    await host(element(baseURL, wrong, `lang="${language}"`));
    const [lab] = await EmbeddedLab.all(page);
    await lab!.frame.locator('#run').click();
    await expect(lab!.frame.locator('#said')).toContainText('steps[0].checks[0].servce: ');
    await expect(lab!.frame.locator('#said')).toContainText(message!);
  });

test('an exercise of 10 MB is refused at once', async ({ page, host, baseURL }) => {
  await host(element(baseURL, json(JSON.stringify({ title: 'a'.repeat(10_000_000) }))));
  await expect(page.frameLocator('iframe').locator('#said')).toContainText('longer than 256 KB');
});

test('a lesson’s text scrolls to its explanation, which points at the terminal', async ({ page, host, baseURL }) => {
  await host(element(baseURL, '', 'lesson="service-modes" text="full"'));
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await lab!.type('docker service create --name myweb --replicas 2 -p 80:80 nginx; docker service ls');
  await expect(lab!.frame.locator('.own-output_own-output')).toBeInViewport(labTime);
  await expect(lab!.frame.locator('.xterm-rows > [data-marked]')).toContainText('replicated');
});

test("a task's details wait for the answer to its step's question", async ({ page, host, baseURL }) => {
  const options = { label: 'A missing label', memory: 'Too little memory' };
  const asking = {
    setup: ['docker service create -d --name shop --restart-condition none alpine:3.22 false', 'sleep 20'],
    steps: [
      {
        title: 'Find out what happened',
        checks: [{ question: 'why' }, { service: 'shop', running: 1 }],
        questions: { why: { question: 'Why?', options, answer: 'label', reason: 'So.' } },
        solution: ['docker service update --args "sleep 1d" shop'],
      },
    ],
  };
  await page.setViewportSize({ width: 1300, height: 800 });
  await host(element(baseURL, json(JSON.stringify(asking)), 'height="700"'));
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  const { frame } = lab!;
  const details = frame.locator('.workload-marks_workload-details');
  await frame.locator('.diagram_diagram .host_host .workload-marks_cell').first().click();
  await expect(details).toContainText('shop.1');
  await expect(details).not.toContainText(/non-zero exit|alpine/);
  await page.keyboard.press('Escape');
  await frame.getByText(options.label).click();
  await frame.locator('.diagram_diagram .host_host .workload-marks_cell').first().click();
  await expect(details).toContainText(/alpine.*non-zero exit/);
});
