import { globSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { lessonIds } from '../../../scripts/test/subjects.ts';

interface Package {
  dependencies?: Record<string, string>;
  devDependencies: Record<string, string>;
}

const longest = globSync(['src/**/*.{ts,tsx,astro,css}', 'content/**/*.ts'])
  .map((file) => ({ file, lines: readFileSync(file, 'utf8').split('\n').length }))
  .sort((a, b) => b.lines - a.lines)[0]!;

it('has no source file above 600 lines', () => {
  expect(longest.lines, longest.file).toBeLessThanOrEqual(600);
});

it('has no browser test with an unknown tag, which Playwright would accept', () => {
  const known = ['smoke', 'full', ...lessonIds()];
  const tags = globSync('tests/e2e/**/*.test.ts').flatMap((file) =>
    (readFileSync(file, 'utf8').match(/\btag: .*/g) ?? []).flatMap((line) =>
      [...line.matchAll(/'@([\w-]+)'/g)].map(([, tag = '']) => ({ file, tag })),
    ),
  );
  expect(tags.length).toBeGreaterThan(0);
  expect(tags.filter(({ tag }) => !known.includes(tag))).toEqual([]);
});

describe('the npm packages', () => {
  const packages = JSON.parse(readFileSync('package.json', 'utf8')) as Package;

  it('are pinned to exact versions, so that every clone has the tested ones', () => {
    for (const [name, version] of Object.entries(packages.devDependencies))
      expect(version, name).toMatch(/^(npm:\w+@)?\d+\.\d+\.\d+$/);
  });

  it('are compiled into the published package, which needs no others', () => {
    expect(packages.dependencies).toBeUndefined();
  });

  it('come from the registry that npm is configured to use', () => {
    expect(readFileSync('package-lock.json', 'utf8')).not.toMatch(/"resolved": "\w+:/);
  });
});
