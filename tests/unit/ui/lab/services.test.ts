import { expect, test } from 'vitest';
import { shortImageName } from '../../../../src/ui/lab/map/model/services.ts';

test.each([
  ['swarm-manager:5000/shop:e52d', '…/shop', ':e52d'],
  ['localhost:5000/shop', '…/shop', ''],
  ['ghcr.io/team/shop:1.0', '…/team/shop', ':1.0'],
  ['demo/web:1.1', 'demo/web', ':1.1'],
  ['nginx:1.25', 'nginx', ':1.25'],
])('the short name of %s keeps its tag', (name, repository, tag) => {
  expect(shortImageName(name)).toEqual({ repository, tag });
});
