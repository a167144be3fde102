import type { Browser } from '@playwright/test';
import type { DistServer } from '../scripts/browser/dist-server.ts';
import { HostTerminal } from '../tests/e2e/host-terminal.ts';

/** Milliseconds from the start of a reload. */
export interface Return {
  /** Until the page showed the terminal and the map as they were left. */
  readonly picture: number;
  /** Until the replay was done. */
  readonly replayed: number;
}

declare global {
  // The measured page sets this when its lab is back.
  var returnTimes: Return | undefined;
}

/** Works in the fourth step of a lesson, then reloads its page again and again. */
export async function comeBack(browser: Browser, server: DistServer, runs: number): Promise<Return[]> {
  const context = await browser.newContext({ serviceWorkers: 'block' });
  const page = await context.newPage();
  await page.goto(`${server.origin}/en/self-healing/#crash-loop`);
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  await manager.run('docker service create -q --name left-here --replicas 6 nginx');
  await page.addInitScript(() => {
    let picture: number | undefined;
    const look = (): void => {
      const hasRows = document.querySelector('.terminal_last-rows') !== null;
      if (hasRows && document.querySelector('.machines_map')?.textContent.includes('left-here'))
        picture ??= performance.now();
      if (picture !== undefined && !hasRows) globalThis.returnTimes = { picture, replayed: performance.now() };
      else requestAnimationFrame(look);
    };
    look();
  });
  const returns: Return[] = [];
  for (let run = 0; run < runs; run++) {
    await page.reload();
    const times = await page.waitForFunction(() => globalThis.returnTimes, undefined, { polling: 50 });
    returns.push((await times.jsonValue())!);
    await manager.expectPrompt();
    // The page still loads what it needs later.
    await page.waitForTimeout(1000);
  }
  await context.close();
  return returns;
}
