import { globSync, readFileSync } from 'node:fs';
import { parse, type Container, type Rule } from 'postcss';
import selectorParser, { type Node, type Selector } from 'postcss-selector-parser';
import { importedClasses, scopedName, visitClasses } from '../../../src/ui/styles/build/css-module.ts';

/* The rules of all CSS modules, as a browser gets them: with scoped names, and without nesting. */

export interface StyleRule {
  readonly file: string;
  readonly selector: string;
  /** IDs count 10,000, classes and attributes 100, and elements 1. */
  readonly specificity: number;
  /** Its scoped classes, including imported ones. */
  readonly classes: readonly string[];
  /** Those of the element that it styles, or else that element's name, each with its pseudo-element. */
  readonly subjects: readonly string[];
  readonly declarations: readonly (readonly [property: string, value: string])[];
}

export const modules = globSync('src/**/*.module.css');

const selectorsIn = (list: string): Selector[] => selectorParser().astSync(list).nodes;

function specificityOf(node: Node): number {
  if (node.type === 'selector') return node.nodes.reduce((sum, each) => sum + specificityOf(each), 0);
  if (node.type === 'id') return 10_000;
  if (node.type === 'class' || node.type === 'attribute') return 100;
  if (node.type !== 'pseudo') return node.type === 'tag' ? 1 : 0;
  if (/^:(is|not|has|global)$/.test(node.value)) return Math.max(...node.nodes.map(specificityOf));
  return node.value === ':where' ? 0 : node.value.startsWith('::') ? 1 : 100;
}

function subjectsOf({ nodes }: Selector): string[] {
  const last = nodes.slice(nodes.findLastIndex(({ type }) => type === 'combinator') + 1);
  const pseudoElement = last.find(({ value }) => value?.startsWith('::'))?.value ?? '';
  const names = last.flatMap((node) => {
    if (node.type === 'pseudo') return /^:(is|where|global)$/.test(node.value) ? node.nodes.flatMap(subjectsOf) : [];
    return node.type === 'class' || node.type === 'id' || node.type === 'tag' ? node.value : [];
  });
  return names.map((name) => name + pseudoElement);
}

function rulesIn(file: string): StyleRule[] {
  const sheet = parse(readFileSync(file, 'utf8'), { from: file });
  const imported = importedClasses(sheet, file);
  const scoped = (rule: Rule): string[] =>
    selectorsIn(
      visitClasses(rule, (node) => (node.value = scopedName(imported.get(node.value) ?? file, node.value))),
    ).map((each) => String(each).replaceAll(/\s+/g, ' ').trim());
  const within = (container: Container, outer: readonly string[]): StyleRule[] => {
    const nodes = container.nodes ?? [];
    const declarations = nodes.flatMap((node) =>
      node.type === 'decl' ? [[node.prop + (node.important ? '!' : ''), node.value] as const] : [],
    );
    const own = outer.map((selector) => {
      const [parsed] = selectorsIn(selector);
      const classes = selector.match(/(?<=\.)[a-z-]+_[\w-]+/g) ?? [];
      return {
        file,
        selector,
        specificity: specificityOf(parsed!),
        classes,
        subjects: subjectsOf(parsed!),
        declarations,
      };
    });
    const parent = `:is(${outer.join(', ')})`;
    const nest = (selector: string): string =>
      outer.length === 0
        ? selector
        : selector.includes('&')
          ? selector.replaceAll('&', parent)
          : `${parent} ${selector}`;
    const inner = nodes.flatMap((node) => {
      if (node.type === 'rule') return within(node, scoped(node).map(nest));
      return node.type === 'atrule' && node.name !== 'keyframes' ? within(node, outer) : [];
    });
    return [...(declarations.length > 0 ? own : []), ...inner];
  };
  return within(sheet, []);
}

export const readRules = (): StyleRule[] => modules.flatMap(rulesIn);
