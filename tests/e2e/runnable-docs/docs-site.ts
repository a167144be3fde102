import { expect, type FrameLocator, type Locator, type Page } from '@playwright/test';
import { labTime } from '../fixtures.ts';

/** A page with `<swarm-lab blocks>`, as its reader uses it. */
export class DocsPage {
  readonly page: Page;
  readonly dock: FrameLocator;

  constructor(page: Page) {
    this.page = page;
    this.dock = page.frameLocator('swarm-dock iframe');
  }

  /** The main button of a block, counted among those that have one. */
  button(index: number): Locator {
    return this.page.locator('swarm-run button:first-child').nth(index);
  }

  /** Presses a block's button, and waits until that shows a text. */
  async run(index: number, text: string | RegExp = 'Ran on'): Promise<void> {
    await this.button(index).click();
    await expect(this.button(index)).toContainText(text, labTime);
  }

  async rows(): Promise<string[]> {
    const texts = await this.dock.locator('.terminal_screen:not([hidden]) .xterm-rows > div').allTextContents();
    return texts.map((text) => text.replaceAll('\u00a0', ' ').trimEnd());
  }

  async expectRow(text: string): Promise<void> {
    await expect.poll(() => this.rows()).toContain(text);
  }

  /** The boxes of the page's paragraphs and code blocks, to see whether anything has moved. */
  layout(): Promise<string> {
    return this.page.evaluate(() =>
      JSON.stringify([...document.querySelectorAll('p, pre, pre code')].map((each) => each.getBoundingClientRect())),
    );
  }
}

export const code = (text: string, attributes = ''): string =>
  `<pre ${attributes}><code>${text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</code></pre>`;

/** The HTML of a page with some content and our two tags. */
export const docs = (baseURL: string | undefined, content: string, attributes = 'blocks'): string =>
  `<meta name="viewport" content="width=device-width"><style>pre { padding: 16px; overflow: auto; background: #8882 }</style>
  <script src="${baseURL}/embed/v1/embed.js" async></script><main><h1>Docs</h1><swarm-lab ${attributes}></swarm-lab>${content}</main>`;
