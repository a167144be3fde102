import { expect, test } from 'vitest';
import { clusterOf } from '../../../src/blocks/cluster.ts';
import { readPage } from '../../../src/blocks/machines.ts';
import { readMarkdown } from '../../../src/blocks/markdown/find-blocks.ts';

const drain = '```sh\ndocker node update --availability drain prod-1\nssh prod-1\n```';

function hostsOf(text: string): string[] {
  const markdown = `${text}\n\n${drain}`;
  const { header } = clusterOf({ hosts: '', swarm: '' }, readPage(readMarkdown(markdown.split('\n')).blocks), markdown);
  return header.topology.hosts.map(({ name }) => name);
}

test.each([
  ['Log in to `prod-manager` first.', 'prod-manager'],
  ['The swarm is led by prod-manager.', 'prod-manager'],
  ['SSH into eu-master.', 'eu-master'],
  ['먼저 `eu-manager`에 접속하세요.', 'eu-manager'],
  ['We get certificates from cert-manager.', 'manager1'],
  ['Start on the manager.', 'manager1'],
])('after "%s", the manager is %s, not the node that it drains', (text, manager) => {
  expect(hostsOf(text)).toEqual([manager, 'prod-1', 'prod-2']);
});
