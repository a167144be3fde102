import { expect } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { cheatSheetWords } from '../../../src/ui/words/sections/cheat-sheet.ts';
import { common as ko } from '../../../src/ui/words/ko/index.ts';
import { asCommand } from '../../../src/lessons/model/actions.ts';
import { labTime, test } from '../fixtures.ts';
import { goOn } from '../goal-dock.ts';
import { HostTerminal } from '../host-terminal.ts';
import { chooseSpeed } from '../lab-menus.ts';
import { readLesson } from '../../support/content.ts';

const ingress = await readLesson('ingress');
const rollingUpdates = await readLesson('rolling-updates');
const secrets = await readLesson('secrets');

/* Whole lessons on their pages: the commands of each step's solution are typed into the terminals. */

const words = { ko, en };

const walks = [
  [ingress, 'ko'],
  [secrets, 'en'],
  [rollingUpdates, 'ko'],
] as const;

// These type at the lab's real pace. The other runs solve every lesson without a browser.
for (const [lesson, language] of walks)
  test(
    `${lesson.id}, solved step by step in the terminals: ${language}`,
    { tag: [`@${lesson.id}`, '@full'] },
    async ({ page }) => {
      const t = words[language];
      // A step's solution is that of its first fault.
      await page.goto(`/${language}/${lesson.id}/?fault=1`);
      const manager = new HostTerminal(page, 'swarm-manager');
      await manager.enter();

      /** A host by its name; `@web` is the host that runs a task of web. */
      const hostOf = async (name: string): Promise<string> => {
        if (!name.startsWith('@')) return name;
        await manager.enter();
        return manager.output(`docker service ps ${name.slice(1)} -f desired-state=running --format '{{.Node}}'`);
      };

      for (const { id, solution, checks } of lesson.steps) {
        const step = page.locator(`[data-step="${id}"]`);
        // A new step resets the speed. Above 10×, the lab would keep a core busy while the test types.
        await chooseSpeed(page, 10);
        for (const action of solution) {
          const command = asCommand(lesson, action);
          if (!command) continue;
          const terminal = new HostTerminal(page, await hostOf(command.host));
          const inBackground = command.line.endsWith('&');
          // The command must still be running when the next line has been typed, even on a slow machine.
          if (inBackground) await chooseSpeed(page, 1);
          await terminal.enter();
          if (inBackground) {
            // Its output may cover the prompt, so do not wait for one.
            await terminal.type(command.line);
            await terminal.press('Enter');
          } else await terminal.run(`${command.line}; echo`); // Not every page ends with a newline.
        }
        await chooseSpeed(page, 10);
        for (const { question } of checks) {
          if (!question) continue;
          const { answer, options } = question;
          const right = typeof answer === 'string' ? options[answer]![language] : await hostOf('@mysql');
          await step.getByText(right, { exact: true }).click();
        }
        await expect(step.getByRole('region', { name: t.goal })).toHaveClass(/_met\b/, labTime);
        await goOn(page);
      }
      await expect(page.getByRole('complementary', { name: cheatSheetWords[language].learnt })).toBeVisible();
    },
  );
