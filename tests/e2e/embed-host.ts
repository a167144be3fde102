import { createServer } from 'node:http';
import { expect, type Frame, type Locator, type Page } from '@playwright/test';
import { labTime } from './fixtures.ts';

/** Another site, with an origin of its own and one page. */
export interface HostSite {
  readonly address: string;
  close: () => void;
}

export async function openHost(html: string, headers: Readonly<Record<string, string>> = {}): Promise<HostSite> {
  const server = createServer(({ url }, response) => {
    response.writeHead(url === '/' ? 200 : 204, { 'content-type': 'text/html; charset=utf-8', ...headers });
    response.end(url === '/' ? `<!doctype html><html lang="en"><title>Host</title>${html}` : '');
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as { port: number };
  return { address: `http://127.0.0.1:${port}/`, close: () => server.close() };
}

/** The lab in a frame, as a reader of the page uses it. */
export class EmbeddedLab {
  readonly page: Page;
  readonly frame: Frame;

  constructor(page: Page, frame: Frame) {
    this.page = page;
    this.frame = frame;
  }

  /** The page's frames with labs, once there are at least `count`. */
  static async all(page: Page, count = 1): Promise<EmbeddedLab[]> {
    const frames = (): Frame[] => page.frames().filter((frame) => frame.url().includes('/embed/v1/'));
    await expect.poll(() => frames().length).toBe(count);
    return frames().map((frame) => new EmbeddedLab(page, frame));
  }

  async start(): Promise<void> {
    await this.frame.locator('#run').click();
    await this.expectRow(/^root@swarm-manager:~#$/);
  }

  async rows(): Promise<string[]> {
    const texts = await this.frame.locator('.terminal_screen:not([hidden]) .xterm-rows > div').allTextContents();
    return texts.map((text) => text.replaceAll('\u00a0', ' ').trimEnd());
  }

  async expectRow(pattern: RegExp): Promise<void> {
    await expect.poll(async () => (await this.rows()).some((row) => pattern.test(row)), labTime).toBe(true);
  }

  /** Runs the lab at 10× until something appears. */
  async passTimeUntil(appears: Locator): Promise<void> {
    await this.frame.locator('[popovertarget="time-menu"]').first().click();
    await this.frame.getByRole('radio', { name: '10×', exact: true }).click();
    await this.page.keyboard.press('Escape');
    await expect(appears).toBeAttached(labTime);
  }

  /** Clicks into the terminal and types a line. */
  async type(line: string): Promise<void> {
    await this.frame.locator('.terminal_screen:not([hidden])').click();
    await this.page.keyboard.type(line);
    await this.page.keyboard.press('Enter');
  }
}
