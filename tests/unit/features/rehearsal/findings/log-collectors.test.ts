import { expect, it } from 'vitest';
import { withoutPlugins } from '../../../../../src/features/rehearsal/model/supply/index.ts';

it.each(['fluentd', '"${DRIVER:-fluentd}"'])('assumes that the collector of the driver %s exists', (driver) => {
  const { text, plugins } = withoutPlugins(`services: { web: { logging: { driver: ${driver}, options: { a: b } } } }`);
  expect(plugins).toEqual(['fluentd server']);
  expect(text).not.toMatch(/fluentd|options/);
});
