import { expect, test } from 'vitest';
import { headerOf, topologyOf } from '../../../../src/lab/index.ts';
import { fromText, toText, type Poster } from '../../../../src/sharing/index.ts';
import { posterOf } from '../../../../src/ui/sharing/poster.ts';
import { common as en } from '../../../../src/ui/words/en/index.ts';
import { node, service, task, viewOf } from '../view.ts';

const view = viewOf({
  nodes: [node('n1', 'm', { reachability: 'reachable' }), node('n2', 'w', { availability: 'pause' })],
  services: [service('s-web', 'web', { desired: 15 })],
  tasks: [
    ...Array.from({ length: 14 }, (_, i) => task(`web${i}`, 'web', i + 1, 'n1')),
    task('old', 'web', 15, 'n2', { state: 'failed', desiredState: 'shutdown' }),
    task('new', 'web', 15, 'n2', { state: 'starting', createdAt: 2 }),
  ],
});

async function afterSharing(poster: Poster): Promise<Poster | undefined> {
  const header = headerOf(topologyOf({ nodes: 2, managers: 1, swarm: true }), 'poster');
  return (await fromText(await toText({ script: { header, lines: [] }, until: header.start, poster }))).poster;
}

test("a link's poster has the states of the hosts and their first tasks", async () => {
  const [manager, worker, spare] = (await afterSharing(posterOf(view, en))) ?? [];
  expect(manager).toMatchObject({ states: ['ready', 'leader'], tasks: { length: 12 }, more: 2 });
  expect(worker).toEqual({
    name: 'w',
    states: ['ready', 'pause'],
    tasks: [{ name: 'web.15', label: '15', colour: 1, state: 'starting' }],
    more: 0,
  });
  expect(spare).toMatchObject({ states: [], tasks: [] });
});

test('a lab with an unreadable poster opens without it', async () => {
  expect(await afterSharing([{ name: 'm', states: [], tasks: [], more: -1 }])).toBeUndefined();
});
