import { expect, test } from 'vitest';
import { createRegistry, requireReference } from '../../../../src/emulator/engine/images/registry.ts';
import { demoImages } from '../../../../src/emulator/images/demo/images.ts';
import { hub } from '../../../../src/emulator/images/hub/index.ts';

test('the lessons’ own images have only their own tags, so that a lesson can ask for one that is missing', () => {
  expect(hub.find('demo/web', '3.0')).toBeUndefined();
  expect(hub.find('somebody/web', '3.0')).toBeDefined();
});

test('tags of the same size share their base only, so that images built on them differ', () => {
  const registry = createRegistry(demoImages);
  const [old = [], recent = []] = ['demo/web:1.0', 'demo/web:1.1'].map((name) =>
    registry.resolve(requireReference(name)).layers.map(({ id }) => id),
  );
  expect(recent[0]).toBe(old[0]);
  expect(recent[1]).not.toBe(old[1]);
});
