import { expect, type Page } from '@playwright/test';
import type { Language } from '../e2e/host-terminal.ts';
import { visibleFaults } from './faults.ts';
import { screenshotPath } from './sheets.ts';

export const desktop = { width: 1280, height: 720 };
const phone = { width: 390, height: 844 };

/** Waits for the fonts, and for the frames in which a page lays itself out again. */
export const settle = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    await document.fonts.ready;
    for (let frame = 0; frame < 6; frame++) await new Promise(requestAnimationFrame);
  });

/** A visit to one stop of the tour, in one language. */
export class Visit {
  readonly page: Page;
  readonly language: Language;
  /** Servers and folders to clean up when the visit ends. */
  readonly cleanUps: (() => void)[] = [];
  readonly #stop: number;
  #scenes = 0;

  /** @param stop the stop's position in the tour */
  constructor(page: Page, language: Language, stop: number) {
    this.page = page;
    this.language = language;
    this.#stop = stop;
  }

  /** Opens a page in the visit's language, on the built site or on another one. */
  async open(path: string, site = '/'): Promise<void> {
    await this.page.goto(`${site}${this.language}/${path}`);
  }

  /**
   * Checks and photographs the page on a desktop and on a phone. A fault fails the visit, but doesn't end it.
   *
   * @param views the buttons of the phone's bottom bar whose views to photograph too
   */
  async shoot(scene: string, views: readonly string[] = []): Promise<void> {
    const { page } = this;
    const size = page.viewportSize()!;
    this.#scenes++;
    await page.mouse.move(0, 0);
    await this.#take(scene, 'desktop');

    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Emulation.setTouchEmulationEnabled', { enabled: true });
    await page.setViewportSize(phone);
    await this.#take(scene, views.length > 0 ? 'phone-1' : 'phone');
    for (const [i, name] of views.entries()) {
      await page.getByRole('navigation').getByRole('button', { name }).click();
      await this.#take(scene, `phone-${i + 2}`);
    }
    await devtools.send('Emulation.setTouchEmulationEnabled', { enabled: false });
    await devtools.detach();
    await page.setViewportSize(size);
  }

  nextScene(): void {
    this.#scenes++;
  }

  /** Checks and photographs one moment of the scene, at the page's present size. On a phone, it shows the lab. */
  async shootStep(scene: string, moment: string): Promise<void> {
    const lab = this.page.locator('.phone_mbar [value=lab]');
    if (await lab.isVisible()) await lab.click();
    await this.#take(scene, `${this.language}-${moment}`);
  }

  /** Photographs the page at which the visit got stuck. */
  async shootFailure(stop: string): Promise<void> {
    this.#scenes++;
    await this.#save(`${stop}-FAILED`, 'desktop');
  }

  async #take(scene: string, screen: string): Promise<void> {
    await settle(this.page);
    await this.#save(scene, screen);
    const where = `${scene}, ${this.language}, ${screen}: ${this.page.url()}`;
    expect.soft(await visibleFaults(this.page), where).toEqual([]);
  }

  async #save(scene: string, screen: string): Promise<void> {
    const path = screenshotPath([this.#stop, this.#scenes], scene, screen, this.language);
    await this.page.screenshot({ path, animations: 'disabled' });
  }
}
