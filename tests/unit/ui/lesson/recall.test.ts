import { expect, test } from 'vitest';
import { changesFirst } from '../../../../src/ui/lesson/recall/taught-commands.ts';

test('a look back begins with commands that change something', () => {
  const [list, scale, image] = [
    'docker service ls',
    'docker service scale SERVICE=N',
    'docker service update --image IMAGE SERVICE',
  ].map((usage) => ({ usage, means: { en: '', ko: '' } }));
  expect(changesFirst([list!, scale!, image!])).toEqual([scale, image, list]);
});
