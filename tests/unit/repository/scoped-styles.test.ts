import { globSync, readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { expect, it } from 'vitest';
import { ownClasses, scopedName } from '../../../src/ui/styles/build/css-module.ts';
import { modules, readRules, type StyleRule } from './style-rules.ts';

/* Keeps a style from reaching another component: see "Styles" in docs/contributing/site.md. */

const baseClasses = `btn primary quiet danger s icon line-icon mono w long vh row grow mute faint num clip nowrap
  needs-js hide-s only-s`.split(/\s+/);
/** Scripts set these on `<html>`, some of them before any module has loaded. */
const pageStates = `js starting lesson typing slides projecting with-board all-controls returning embedded grows
  held`.split(/\s+/);
/** The terminal's and the editor's own classes. */
const isOfLibrary = (name: string): boolean => /^(xterm|cm-|scrollbar$|vertical$)/.test(name);

const read = (file: string): string => readFileSync(file, 'utf8');
const globalSheets = globSync('src/**/*.css').filter((file) => !modules.includes(file));
const sources = globSync('src/{ui,site,embed,publish,features/*/{ui,embed,pages}}/**/*.{ts,tsx,astro}').map((file) => ({
  file,
  code: read(file),
}));
const rules = readRules();
const describeRule = ({ file, selector }: StyleRule): string => `${basename(file)}: ${selector}`;
const classesIn = (css: string): string[] =>
  css.replaceAll(/\/\*.*?\*\/|'[^']*'/gs, '').match(/(?<=\.)[a-z][\w-]*/g) ?? [];
const isShared = (name: string): boolean => baseClasses.includes(name) || pageStates.includes(name);

it('has only tokens and base elements in its global sheets', () => {
  expect(new Set(globalSheets.map(dirname))).toEqual(new Set(['src/ui/styles']));
  expect(globalSheets.flatMap((file) => classesIn(read(file))).filter((name) => !isShared(name))).toEqual([]);
});

it('gives each module a name of its own, and imports it somewhere', () => {
  const names = modules.map((file) => basename(file));
  expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([]);
  const imported = new Set(sources.flatMap(({ code }) => code.match(/[\w-]+\.module\.css(?=';)/g) ?? []));
  expect(names.filter((name) => !imported.has(name))).toEqual([]);
});

it('uses `:global()` only for base classes, states of the page, libraries and IDs', () => {
  const named = (file: string): string[] =>
    classesIn(
      read(file)
        .match(/:global\b[^)]*\)/g)
        ?.join(' ') ?? '',
    );
  const others = modules.flatMap((file) =>
    named(file).flatMap((name) => (isShared(name) || isOfLibrary(name) ? [] : `${file}: ${name}`)),
  );
  expect(others).toEqual([]);
});

it('has no rule in a module that applies to base elements everywhere', () => {
  const isAnchored = ({ selector }: StyleRule): boolean =>
    /#|\[data-|::highlight/.test(selector) || classesIn(selector).some((name) => !baseClasses.includes(name));
  expect(rules.length).toBeGreaterThan(1000);
  expect(rules.filter((rule) => !isAnchored(rule)).map(describeRule)).toEqual([]);
});

it('has no two modules whose order would decide a property', () => {
  const overlaps = (a: string, b: string): boolean => a === b || b.startsWith(`${a}-`) || a.startsWith(`${b}-`);
  /** Wherever the second applies, the first may too. */
  const isRival = (a: StyleRule, b: StyleRule): boolean =>
    a.file !== b.file &&
    a.classes.length > 0 &&
    a.classes.every((name) => b.classes.includes(name)) &&
    a.declarations.some(([p, v]) => b.declarations.some(([q, w]) => overlaps(p, q) && v !== w));
  const alike = new Map<string, StyleRule[]>();
  for (const rule of rules)
    for (const key of rule.subjects.map((subject) => `${rule.specificity} ${subject}`))
      alike.set(key, [...(alike.get(key) ?? []), rule]);
  const ties = [...alike.values()].flatMap((some) =>
    some.flatMap((a) => some.filter((b) => isRival(a, b)).map((b) => [a, b].map(describeRule))),
  );
  expect(ties).toEqual([]);
});

it("takes a module's classes from its import, since the bare name has no styles", () => {
  const scoped = new Set(modules.flatMap((file) => [...ownClasses(file)]));
  const bare = sources.flatMap(({ file, code }) =>
    [...code.matchAll(/\sclass=(?:"([^"]*)"|\{`([^`]*)`\})/g)]
      .flatMap(([, text, template]) => (text ?? template!).replaceAll(/\$\{.*?\}/gs, '').split(/\s+/))
      .flatMap((name) => (scoped.has(name) && !isShared(name) ? `${file}: ${name}` : [])),
  );
  expect(bare).toEqual([]);
});

it("only writes out scoped names that exist, in tests and in scripts that can't import them", () => {
  const known = new Set(modules.flatMap((file) => [...ownClasses(file)].map((name) => scopedName(file, name))));
  const sheets = modules.map((file) => scopedName(file, '')).join('|');
  const written = new RegExp(String.raw`(?<=['"\`\s(,>a-z\]]\.|class=")(?:${sheets})[a-z][a-z-]*`, 'g');
  const tests = globSync(['tests/{e2e,tour,browsers}/**/*.ts', '{bench,scripts}/**/*.ts']);
  const found = [...sources, ...tests.map((file) => ({ file, code: read(file) }))].flatMap(({ file, code }) =>
    (code.match(written) ?? []).map((name) => ({ file, name })),
  );
  expect(found.length).toBeGreaterThan(100);
  expect(found.filter(({ name }) => !known.has(name))).toEqual([]);
});
