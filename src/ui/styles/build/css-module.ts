import { readFileSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { parse, type Root, type Rule } from 'postcss';
import selectorParser, { type ClassName } from 'postcss-selector-parser';

/* Reads the classes of a CSS module: its own, and those that it imports with `@value a, b from './other.module.css'`. */

/** The name in the page: `dock_forward` for `.forward` in `dock.module.css`. No two modules have the same file name. */
export const scopedName = (file: string, name: string): string => `${basename(file).replace(/\..*/, '')}_${name}`;

/** The file of each imported class, by its name. */
export function importedClasses(sheet: Root, file: string): Map<string, string> {
  const imported = new Map<string, string>();
  sheet.walkAtRules('value', (rule) => {
    const [, names, path] = /^([\w\s,-]+?)\s+from\s+'(.+\.module\.css)'$/.exec(rule.params) ?? [];
    if (names === undefined || path === undefined) throw rule.error(`Write: @value a, b from './other.module.css'`);
    for (const name of names.split(',')) imported.set(name.trim(), resolve(dirname(file), path));
  });
  return imported;
}

/** A rule's selector, after `visit` has seen each class in it that isn't inside `:global()`. */
export const visitClasses = (rule: Rule, visit: (node: ClassName) => void): string =>
  selectorParser((selectors) => {
    const found: ClassName[] = [];
    selectors.walkClasses((node) => {
      if (node.parent?.parent?.value !== ':global') found.push(node);
    });
    for (const node of found) visit(node);
  }).processSync(rule.selector);

export function ownClasses(file: string): Set<string> {
  const sheet = parse(readFileSync(file, 'utf8'), { from: file });
  const imported = importedClasses(sheet, file);
  const own = new Set<string>();
  sheet.walkRules((rule) => {
    visitClasses(rule, ({ value }) => void (imported.has(value) || own.add(value)));
  });
  return own;
}

const camelCase = (name: string): string => name.replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase());

/** What a script gets from a module, with lines such as `export const dockBar = 'dock_dock-bar';`. */
export const namesScript = (file: string): string =>
  [...ownClasses(file)].map((name) => `export const ${camelCase(name)} = '${scopedName(file, name)}';\n`).join('');
