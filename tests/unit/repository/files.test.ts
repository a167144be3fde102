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
  const { optionalDependencies: nodes } = JSON.parse(readFileSync('scripts/node/package.json', 'utf8')) as {
    optionalDependencies: Record<string, string>;
  };
  const named = { ...packages.devDependencies, ...nodes };

  it('are pinned to exact versions, so that every clone has the tested ones', () => {
    for (const [name, version] of Object.entries(named)) expect(version, name).toMatch(/^(npm:\w+@)?\d+\.\d+\.\d+$/);
  });

  it('have the same version of Node for every platform', () => {
    expect(new Set(Object.values(nodes)).size).toBe(1);
  });

  it('are compiled into the published package, which needs no others', () => {
    expect(packages.dependencies).toBeUndefined();
  });

  it('come from the registry that npm is configured to use', () => {
    expect(readFileSync('package-lock.json', 'utf8')).not.toMatch(/"resolved": "\w+:/);
  });
});
