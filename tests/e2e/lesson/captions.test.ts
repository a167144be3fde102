import { expect } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal, openLesson } from '../host-terminal.ts';

test("a step's caption waits for its open question, and ends with the next change", async ({ page }) => {
  await page.goto('/en/stacks/#edit');
  const terminal = new HostTerminal(page, 'swarm-manager');
  const sentence = page.locator('.diagram_diagram .diagram_diagram-caption > .diagram_sentence');
  const caption = 'Only shop_web differed from the file';
  await terminal.enter();
  await terminal.run("sed -i 's/replicas: 2/replicas: 4/' shop.yml; docker stack deploy -c shop.yml shop");
  const question = page.locator('.lesson-text_step[data-now] .explain_explain');
  await expect(question).toBeVisible(labTime);
  await expect(sentence).toContainText('gave new tasks only to shop_web');
  // Meeting the goal is announced too, and would replace the caption's announcement.
  await expect(page.locator('.lesson-text_step[data-now] .goal_goal.goal_met')).toBeAttached(labTime);
  await question.locator('[data-right] label').click();
  await expect(sentence).toContainText(caption);
  await expect(page.locator('[aria-live], [role=status]').filter({ hasText: caption })).toHaveCount(1);

  await terminal.enter();
  await terminal.run('docker node update --label-add a=b swarm-worker1');
  await expect(sentence).not.toContainText(caption);
  await page.getByRole('button', { name: /^Undo/ }).first().click();
  await expect(sentence).toContainText(caption, labTime);
});

test("a caption doesn't wait for the diagram's event, whose steps can be watched again", async ({ page }) => {
  const terminal = await openLesson(page, 'en', '#scale-up');
  await terminal.enter();
  // No event gets past its first step.
  await page.evaluate(() => {
    Object.defineProperty(document.labPage!.diagrams.playback, 'stepTime', { get: () => 1e9, set() {} });
  });
  await terminal.run('docker service scale -d myweb=4');
  const sentence = page.locator('.diagram_diagram .diagram_diagram-caption > .diagram_sentence');
  await expect(sentence).toContainText('You asked for four replicas', labTime);
  await page.getByRole('button', { name: en.diagrams.again }).click();
  await expect(sentence.locator('.shapes_pin')).toHaveText('1');
});
