import { expect, it } from 'vitest';
import { withoutPlugins } from '../../../../../src/features/rehearsal/model/supply/index.ts';

it('assumes that the collector of a log driver exists', () => {
  const { text, plugins } = withoutPlugins(
    `services: { web: { logging: { driver: fluentd, options: { a: b } } } }`,
    {},
  );
  expect(plugins).toEqual(['fluentd server']);
  expect(text).not.toMatch(/fluentd|options/);
});
