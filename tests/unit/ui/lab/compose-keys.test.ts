import { describe, expect, it } from 'vitest';
import { deprecated, unsupported } from '../../../../src/lab/rules/compose-files.ts';
import { allKeys, isKey, keyIn, suggestionsAt } from '../../../../src/ui/lab/editor/compose-keys.ts';
import { placeIn, type YamlPlace } from '../../../../src/ui/lab/editor/yaml-place.ts';
import { composeWords } from '../../../../src/ui/words/sections/compose.ts';

/** The position of the `¦` in a text. */
function placeOf(marked: string): YamlPlace | undefined {
  const before = marked.slice(0, marked.indexOf('¦')).split('\n');
  return placeIn(marked.replace('¦', '').split('\n'), before.length - 1, before.at(-1)!.length);
}

const names: Readonly<Record<string, readonly string[]>> = { networks: ['front', 'back'], services: ['web', 'db'] };
const offered = (marked: string): string[] =>
  suggestionsAt(placeOf(marked)!, (section) => names[section] ?? []).map(({ text }) => text);

describe('the place in a YAML text', () => {
  it.each([
    ['¦', [], ''],
    ['services:\n  web:\n    im¦', ['services', 'web'], 'im'],
    ['services:\r\n  web:\r\n    image: ng¦\r\n', ['services', 'web', 'image'], 'ng'],
    ['services:\n  web:\n    image: nginx\n\n  ¦\n  db:\n', ['services'], ''],
    ['a:\n  - b: 1\n    ¦', ['a', '[]'], ''],
    ['a:\n- b\n- ¦\nc: 1', ['a', '[]'], ''],
    ['a: {b: {c: [d, "e, f"], g¦}}', ['a', 'b'], 'g'],
    ['a: {b: [c], d: e¦', ['a', 'd'], 'e'],
    ['"a b":\n  c¦', ['a b'], 'c'],
  ])('%j', (text, path, word) => {
    expect(placeOf(text)).toMatchObject({ path, word });
  });

  it('is unknown in comments and in texts of several lines', () => {
    expect(placeOf('a: 1 # no¦')).toBeUndefined();
    expect(placeOf('a: |\n  no¦')).toBeUndefined();
    expect(placeOf('a: |\n  no\nb¦')).toMatchObject({ path: [], word: 'b' });
  });

  it('knows the other keys of the same map, before and after the cursor', () => {
    expect(placeOf('a:\n  b: 1\n  ¦\n  c:\n    d: 1\ne: 1')?.siblings).toEqual(['b', 'c']);
    expect(placeOf('a:\n  - b: 1\n  - ¦\n    c: 1')?.siblings).toEqual(['c']);
    expect(placeOf('a: {b: 1, ¦}')?.siblings).toEqual(['b']);
  });
});

describe('what fits in a Compose file', () => {
  it('offers the keys of the format that are not there yet', () => {
    expect(offered('¦')).toEqual(['version', 'services', 'networks', 'volumes', 'secrets', 'configs']);
    expect(offered('services:\n  web:\n    image: nginx\n    ¦')).toContain('healthcheck');
    expect(offered('services:\n  web:\n    image: nginx\n    ¦')).not.toContain('image');
    expect(offered('services:\n  web:\n    deploy: {¦')).toContain('replicas');
    expect(offered('services:\n  ¦')).toEqual([]);
  });

  it('offers fixed values, and the names that the file defines', () => {
    expect(offered('services:\n  web:\n    tty: ¦')).toEqual(['true', 'false']);
    expect(offered('services:\n  web:\n    deploy:\n      update_config:\n        order: ¦')).toEqual([
      'start-first',
      'stop-first',
    ]);
    expect(offered('services:\n  web:\n    networks: [¦')).toEqual(['front', 'back']);
    expect(offered('services:\n  web:\n    depends_on:\n      - ¦')).toEqual(['db']);
  });
});

it.each([
  ['deploy: {update_config: {failure_action: ¦', 'rollback'],
  ['deploy: {restart_policy: {condition: ¦', 'on-failure'],
  ['deploy: {mode: ¦', 'global'],
  ['ports: [{mode: ¦', 'host'],
  ['healthcheck: {interval: ¦', '5s'],
  ['healthcheck: {test: [¦', 'CMD-SHELL'],
])('offers a value for %s', (line, value) => {
  expect(offered(`services:\n  web:\n    ${line}`)).toContain(value);
});

describe('the help', () => {
  const { keys } = composeWords.en;

  it('says something of every key of the format, and of no other', () => {
    const paths = allKeys();
    expect(paths.filter((path) => keyIn(keys, path) === undefined)).toEqual([]);
    const used = new Set(paths.map((path) => keyIn(keys, path)));
    expect(Object.keys(keys).filter((key) => !used.has(key))).toEqual([]);
  });

  it('says of keys without effect that they have none', () => {
    for (const key of [...unsupported, ...Object.keys(deprecated)])
      expect(isKey(['services', 'x', key]), key).toBe(true);
  });

  it('keeps to the style of both languages', () => {
    for (const [key, ko] of Object.entries(composeWords.ko.keys))
      expect(ko.replace(/ 예: .*$/, ''), key).toMatch(/요\.$/);
    for (const [key, en] of Object.entries(keys)) expect(en, key).toMatch(/^[A-Z`].*\.$/);
  });
});
