import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

/*
 * Whenever an element is added or removed, Chromium evaluates the `:has()` rules of its ancestors again, and restyles what
 * any such rule could affect. A lab changes in every frame, so one careless rule makes each frame restyle the page.
 */

/** The rules with `:has()` that apply on a screen. */
const rules = globSync('src/**/*.css').flatMap((file) => {
  const css = readFileSync(file, 'utf8')
    .replaceAll(/\/\*.*?\*\//gs, '')
    .replaceAll(/:global\(([^)]*)\)/g, '$1')
    .replaceAll(/^@media print \{.*?^\}/gms, '');
  return [...css.matchAll(/([^{};]*:has\([^{};]*)\{[^{}]*(\{)?/g)].map(([, text, nested]) => ({
    file,
    selector: text!.trim().replaceAll(/\s+/g, ' '),
    hasNestedRules: nested !== undefined,
  }));
});

it('has no `:has()` that searches the whole page or the whole lab', () => {
  expect(rules.length).toBeGreaterThan(0);
  const searchesAll = /(?::root|html|body|main|\.(?:lesson|app|stage|work|lab))(?::not\()?:has\((?!>)/;
  expect(rules.filter(({ selector }) => searchesAll.test(selector))).toEqual([]);
});

it('has no `:has()` before a selector that matches any element, or around nested rules that could hide one', () => {
  const matchesAny = /:has\(.*\)(?: [>+~])? (?:\*|:not\(|:(?:first|last|nth)-child)/;
  expect(rules.filter(({ selector, hasNestedRules }) => hasNestedRules || matchesAny.test(selector))).toEqual([]);
});
