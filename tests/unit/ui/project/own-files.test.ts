import { expect, test } from 'vitest';
import { MemoryBackend } from '../../../../src/client/storage/memory.ts';
import { OwnFiles } from '../../../../src/ui/project/own-files.ts';
import { SafeStore } from '../../../../src/ui/storage/safe-store.ts';
import { readLesson } from '../../../support/content.ts';

const [earlier, later] = await Promise.all([readLesson('shop-orders'), readLesson('shop-payments')]);
const original = later.setup!;

test("the learner's files replace all of the author's, until they ask for those", () => {
  const store = new SafeStore(new MemoryBackend().values);
  const opened = (): OwnFiles => new OwnFiles(later, store);
  expect(opened().setup(original)).toBe(original);
  new OwnFiles(earlier, store).keep({ 'stack.yml': '# 내 파일' });
  const own = [
    { type: 'file.write', host: 'swarm-manager', path: '/root/shop/stack.yml', content: '# 내 파일' },
    ...original.filter((action) => typeof action === 'string' || !('path' in action)),
  ];
  expect(opened().setup(original)).toEqual(own);
  opened().startWith('provided');
  expect(opened().setup(original)).toBe(original);
  opened().startWith('own');
  expect(opened().setup(original)).toEqual(own);
});

test.each(['{', 'null', '{"files":{"stack.yml":1}}', '{"files":{}}'])('%s counts as no files', (damaged) => {
  const store = new SafeStore(new MemoryBackend().values);
  store.writeText('swarmbox:project:shop-orders', damaged);
  expect(new OwnFiles(later, store).setup(original)).toBe(original);
});
