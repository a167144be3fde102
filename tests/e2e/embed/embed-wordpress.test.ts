import { expect } from '@playwright/test';
import { oembed } from '../../../src/site/render/oembed.ts';
import { EmbeddedLab, openHost } from '../embed-host.ts';
import { test } from '../fixtures.ts';
import { readLesson } from '../../support/content.ts';

const nodes = await readLesson('nodes');

/*
 * WordPress replaces the address of a lesson by a frame, through oEmbed. From unknown sites it accepts only a quotation
 * and the frame with a few of its attributes, in a sandbox and with a secret in its address (wp_filter_oembed_result).
 * From 5.9 it adds its script, which takes the frame's height, only if there is a quotation
 * (wp_maybe_enqueue_oembed_host_js). The script comes at the page's end, after the frame.
 */
const allowed = ['src', 'width', 'height', 'frameborder', 'marginwidth', 'marginheight', 'scrolling', 'title'];
const secret = 'k3JxYw9Qa1';
const script = `<script>
  addEventListener('message', ({ source, data }) => {
    const frame = document.querySelector('iframe');
    if (source !== frame.contentWindow || data.secret !== frame.dataset.secret) return;
    document.querySelector('blockquote').style.display = 'none';
    frame.removeAttribute('style');
    if (data.message === 'height') frame.height = frame.dataset.told = Math.min(Math.max(data.value, 200), 1000);
  });
  document.querySelector('iframe').contentWindow.postMessage({ message: 'ready', secret: '${secret}' }, '*');
</script>`;

function asWordPressShows(html: string): string {
  const [, quotation = '', attributes = ''] = /(<blockquote>.*?<\/blockquote>)?.*<iframe ([^>]*)><\/iframe>/s.exec(
    html,
  )!;
  const kept = [...attributes.matchAll(/([a-z]+)="([^"]*)"/g)]
    .filter(([, name]) => allowed.includes(name!))
    .map(([, name, value]) => `${name}="${value}${name === 'src' ? `#?secret=${secret}` : ''}"`);
  const frame = `<iframe sandbox="allow-scripts" security="restricted" data-secret="${secret}" ${kept.join(' ')}`;
  return quotation === ''
    ? `${frame}></iframe>`
    : `${quotation}${frame} style="position: absolute; clip: rect(1px, 1px, 1px, 1px);"></iframe>${script}`;
}

test('a lab runs in the frame that WordPress makes of the address of a lesson', async ({ page, baseURL }) => {
  const { html } = oembed(nodes, 'ko', new URL(`${baseURL}/`));
  const site = await openHost(asWordPressShows(html));
  try {
    await page.setViewportSize({ width: 390, height: 800 });
    await page.goto(site.address);
    const frame = page.locator('iframe');
    await expect(frame).toHaveAttribute('data-told', /\d+/);
    const [lab] = await EmbeddedLab.all(page);
    // The whole poster is visible.
    await expect.poll(() => lab!.frame.evaluate(() => document.documentElement.scrollHeight - innerHeight)).toBe(0);
    expect(await frame.evaluate((element) => getComputedStyle(element).borderTopWidth)).toBe('0px');
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    await expect(page.locator('blockquote')).toBeHidden();
    await lab!.start();
    await lab!.type('hostname');
    await lab!.expectRow(/^swarm-manager$/);
  } finally {
    site.close();
  }
});
