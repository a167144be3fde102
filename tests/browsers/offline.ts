import { OfflineServer } from '../e2e/offline/offline-server.ts';
import { until, type Tab } from './tab.ts';
import { rows, terminal, walk } from './walk.ts';

/**
 * Visits one lesson of a site in a folder, and switches the server off when the course has been downloaded. Then that
 * page must still run a command that it has not used yet, and another lesson must pass the whole walk.
 *
 * @param told called after each successful step
 */
export async function walkOffline(tab: Tab, language: string, told: (what: string) => void): Promise<void> {
  const server = await OfflineServer.start({ '/docs/swarm/': 'dist' });
  try {
    const site = `${server.origin}/docs/swarm/`;
    await tab.goTo(`${site}en/nodes/`);
    const isStored = `document.documentElement.dataset.offline === 'complete'`;
    await until('the course is downloaded', () => tab.evaluate<boolean>(isStored), 180);
    server.switchOff();
    told('the offline download');

    await tab.click(terminal);
    await tab.type('awk "BEGIN { print 6 * 7 }"');
    await tab.press('Enter');
    await until('a new command on the first page', async () => (await tab.evaluate<string[]>(rows)).includes('42'));
    told('a new command on the first page');

    await walk(tab, `${site}${language}/service-modes`, (what) => told(`${what} offline`));
  } finally {
    server.close();
  }
}
