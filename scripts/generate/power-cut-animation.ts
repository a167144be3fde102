/* `node scripts/generate/power-cut-animation.ts`: films the home page's power cut for the README. Run `npm run build` first. */
import { chromium } from '@playwright/test';
import sharp from 'sharp';
import { homeWords } from '../../src/ui/words/sections/home.ts';
import { findBrowser } from '../browser/find-browser.ts';
import { serveDist } from '../browser/dist-server.ts';

const output = 'docs/images/power-cut.webp';
/** Milliseconds for which a frame is shown, and how much faster than that the lab runs. */
const [frameTime, speed] = [100, 2.2];
/** Seconds of the lab's time before the power is cut, and after the swarm has recovered. */
const [before, after] = [3, 3];

const { executablePath, args } = await findBrowser();
const site = await serveDist();
const browser = await chromium.launch({ executablePath, args: [...args] });
try {
  const page = await browser.newPage({ viewport: { width: 960, height: 720 }, serviceWorkers: 'block' });
  await page.goto(`${site.origin}/en/`);
  await page.locator('.visitors_dots i').first().waitFor();
  // The lab is paused and advanced frame by frame, so the film is smooth however slow this machine is.
  await page.evaluate(() => document.labPage!.lab.time.setPaused(true));
  await page.addStyleTag({ content: '.home-lab_caption .quiet { display: none }' });
  const frames: Buffer[] = [];
  const film = async (): Promise<void> => {
    await page.evaluate(
      async (step) => {
        const { lab, drawn } = document.labPage!;
        const until = lab.clock.value!.now + step;
        lab.advanceTo(until);
        while (lab.clock.value!.now < until || lab.clock.value!.rate !== 0) await new Promise(requestAnimationFrame);
        drawn.drawNow();
        await new Promise(requestAnimationFrame);
      },
      frameTime * speed * 1000,
    );
    frames.push(await page.locator('.work_lab').screenshot());
  };
  const filmFor = async (seconds: number): Promise<void> => {
    for (let time = 0; time < seconds * 1000; time += frameTime * speed) await film();
  };

  const { cut, scenes } = homeWords.en.demo;
  await filmFor(before);
  await page.getByRole('button', { name: cut }).click();
  await page.mouse.move(0, 0);
  const recovered = page.getByText(scenes.recovered.split('`').at(-1)!);
  while (!(await recovered.isVisible())) await film();
  await filmFor(after);
  const { size } = await sharp(frames, { join: { animated: true } })
    .webp({ quality: 50, effort: 4, minSize: true, loop: 0, delay: frames.map(() => frameTime) })
    .toFile(output);
  console.log(`${output}: ${frames.length} frames, ${Math.round(size / 1024)} KiB`);
} finally {
  await browser.close();
  site.close();
}
