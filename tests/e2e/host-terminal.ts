import { expect, type CDPSession, type Locator, type Page } from '@playwright/test';
import { labTime, test } from './fixtures.ts';

export const languages = ['ko', 'en'] as const;
export type Language = (typeof languages)[number];

/** Milliseconds between two reads of a screen: tests often wait for it. */
const often = { intervals: [50], ...labTime };

/** A host's terminal on a page. It is used as learners use it: by its tab, its screen and the keyboard. */
export class HostTerminal {
  readonly page: Page;
  readonly host: string;
  readonly screen: Locator;

  constructor(page: Page, host: string) {
    this.page = page;
    this.host = host;
    this.screen = page.locator(`.terminal_screen[data-host="${host}"]`);
  }

  /** After a resize, xterm empties its rows and fills them just before the browser paints, so nobody sees them empty. */
  async #rawRows(): Promise<string[]> {
    const texts = await this.screen.evaluateAll(async (screens) => {
      const read = (): string[] =>
        screens.flatMap((screen) => [...screen.querySelectorAll('.xterm-rows > div')].map((row) => row.textContent));
      const rows = read();
      if (rows.length === 0 || rows.some((row) => row !== '')) return rows;
      await new Promise(requestAnimationFrame);
      return read();
    });
    return texts.map((text) => text.replaceAll('\u00a0', ' '));
  }

  /** The rows of the screen, without the spaces at their ends. */
  async rows(): Promise<string[]> {
    return (await this.#rawRows()).map((row) => row.trimEnd());
  }

  /** The text of the screen. A row that has wrapped between words ends with a space, and is joined with the next. */
  async text(): Promise<string> {
    return (await this.#rawRows())
      .join('\n')
      .replaceAll(/(?<=\S +)\n(?=\S)/g, '')
      .replaceAll(/ +$/gm, '');
  }

  /** The last row with text. */
  async lastRow(): Promise<string> {
    return (await this.rows()).findLast((row) => row !== '') ?? '';
  }

  /** The prompt in the home directory. */
  get prompt(): string {
    return `root@${this.host}:~#`;
  }

  async expectPrompt(timeout?: number): Promise<void> {
    await expect.poll(() => this.lastRow(), timeout ? { ...often, timeout } : often).toBe(this.prompt);
  }

  /** Shows the terminal, gives it the focus, and waits for its prompt. */
  async enter(): Promise<void> {
    await this.page.getByRole('tab', { name: this.host, exact: true }).click(labTime);
    await this.screen.click(labTime);
    await this.expectPrompt();
  }

  async press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await this.page.keyboard.press(key);
  }

  async type(text: string): Promise<void> {
    await this.page.keyboard.type(text);
  }

  /** Gives the terminal the focus if another element has it. */
  async #focus(): Promise<void> {
    const inside = await this.screen.evaluate((element) => element.contains(document.activeElement));
    if (!inside) await this.screen.click();
  }

  /** The text of the screen without spaces and line breaks, so that wrapping does not matter. */
  async #compactText(): Promise<string> {
    return (await this.text()).replace(/\s/g, '');
  }

  /** Types a line, presses Enter, and waits until the prompt is back. */
  async run(line: string, timeout?: number): Promise<void> {
    await this.start(line);
    await this.expectPrompt(timeout);
  }

  /** Types a line and presses Enter. From then on, a prompt in the last row is that after the command. */
  async start(line: string): Promise<void> {
    await this.#focus();
    await this.type(line);
    await this.#enter(line);
  }

  /** Waits until the line is on the screen, presses Enter, and waits for the next prompt. */
  async submit(line: string): Promise<void> {
    await this.#enter(line);
    await this.expectPrompt();
  }

  /** Presses Enter once the line is on the screen. Until then, the last row could be the prompt before it. */
  async #enter(line: string): Promise<void> {
    const typed = (this.prompt + line).replace(/\s/g, '');
    await expect.poll(async () => (await this.#compactText()).endsWith(typed), often).toBe(true);
    await this.press('Enter');
  }

  /** Clears the screen, so that only the prompt is left. */
  async clear(): Promise<void> {
    await this.#focus();
    await this.press('Control+l');
    await expect.poll(() => this.text().then((text) => text.trim()), often).toBe(this.prompt);
  }

  /** Runs a line on an empty screen, and returns its output. */
  async output(line: string): Promise<string> {
    await this.clear();
    await this.run(line);
    const rows = (await this.text()).split('\n').filter((row) => row !== '');
    const typed = (this.prompt + line).replace(/\s/g, '');
    let below = 1;
    while (below < rows.length && rows.slice(0, below).join('').replace(/\s/g, '').length < typed.length) below++;
    return rows.slice(below, -1).join('\n');
  }
}

/** Opens the lesson on service modes. */
export async function openLesson(page: Page, language: Language = 'en', step = ''): Promise<HostTerminal> {
  await page.goto(`/${language}/service-modes/${step}`);
  return new HostTerminal(page, 'swarm-manager');
}

/**
 * The lesson on service modes in one page for several tests of a file, since opening it costs more than most tests do.
 * All tests of the file then run in their order. Call the returned function at the beginning of a test: it gives the
 * manager's terminal the focus, with an empty screen. Changes to the cluster by earlier tests remain.
 */
export function sharedLesson(): () => Promise<HostTerminal> {
  test.describe.configure({ mode: 'default' });
  let terminal: HostTerminal;
  test.beforeAll(async ({ browser }) => {
    terminal = await openLesson(await browser.newPage());
    // If this fails, no test of the file runs, so a busy machine gets more time than usual.
    await terminal.expectPrompt(120_000);
  });
  test.afterAll(() => terminal.page.close());
  return async () => {
    await terminal.page.getByRole('tab', { name: terminal.host, exact: true }).click();
    await terminal.clear();
    return terminal;
  };
}

/** Composes a syllable as an input method does: all stages are shown, the last one is inserted. */
export async function compose(devtools: CDPSession, stages: readonly string[]): Promise<void> {
  for (const stage of stages)
    await devtools.send('Input.imeSetComposition', {
      text: stage,
      selectionStart: stage.length,
      selectionEnd: stage.length,
    });
  await devtools.send('Input.insertText', { text: stages.at(-1) ?? '' });
}

/** Types the repair of whichever fault the last step of the page's lesson has drawn. Returns its commands. */
export async function repairFault(page: Page, terminal: HostTerminal): Promise<string[]> {
  const solution = await page.waitForFunction(
    () => {
      const runner = document.labPage?.lesson;
      const step = runner?.lesson.steps.at(-1);
      return step && runner!.resultsOf(step.id) && step.solution;
    },
    undefined,
    labTime,
  );
  const lines = (await solution.jsonValue()) as string[];
  for (const line of lines) await terminal.run(line);
  return lines;
}
