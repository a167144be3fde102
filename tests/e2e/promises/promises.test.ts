import { existsSync, globSync, readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import released from '../../promises/released.json' with { type: 'json' };
import { test } from '../fixtures.ts';

/* The promises that need the built site. tests/promises has the others. */

test('every released address still has its file', { tag: '@smoke' }, () => {
  const files = ['en', 'ko'].flatMap((language) =>
    released.addresses.map((address) => `dist/${address.replace('LANGUAGE', language)}`.replace(/\/$/, '/index.html')),
  );
  expect(files.filter((file) => !existsSync(file))).toEqual([]);
});

test('the site still uses every key under which a release has stored work', { tag: '@smoke' }, () => {
  const code = globSync(['dist/_astro/*.js', 'dist/index.html', 'dist/en/{,first-swarm/,secrets/}index.html'])
    .map((file) => readFileSync(file, 'utf8'))
    .join('\n');
  // Preferences are listed without the prefix that their keys share.
  const isUsed = (key: string): boolean => new RegExp(`['"\`](?:swarmbox:)?${key}['"\`$]`).test(code);
  expect(released.storageKeys.filter((key) => !isUsed(key))).toEqual([]);
});
