import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { isTextFile, misnamedTranslation, readLabName } from '../../course/files/names.ts';
import { firstLabBlockLine } from '../../course/markdown/lab-block-line.ts';
import type { Mistake } from '../../course/mistakes.ts';
import { projectFiles } from './project-files.ts';

/* Finds the lab files of somebody's site, and those that are in the wrong place or have the wrong name. */

interface Generator {
  readonly name: string;
  /** The files that mark its project's folder. */
  readonly configs: readonly string[];
  /** @param path from that folder, with forward slashes */
  readonly publishes: (path: string, config: string) => boolean;
  readonly advice: string;
}

const scripts = (name: string): string[] => ['js', 'mjs', 'ts', 'mts', 'cjs'].map((type) => `${name}.${type}`);

/** Whether a path is in the folder that a setting names, or else in the default one. */
function isIn(path: string, config: string, setting: string, otherwise: string): boolean {
  const [, folder = otherwise] =
    new RegExp(`^[^#/\\n]*\\b${setting}["']? *[:=] *["']?([\\w./-]+)`, 'm').exec(config) ?? [];
  return !relative(folder, path).startsWith('..');
}

const move = 'Move it to the folder labs, beside';

const generators: readonly Generator[] = [
  {
    name: 'Astro',
    configs: scripts('astro.config'),
    // Starlight only skips a file whose own name begins with an underscore.
    publishes: (path) => /^public\/|^src\/pages\/(?!_|.*\/_)|^src\/content\/(?:.*\/)?[^_/][^/]*$/.test(path),
    advice: `${move} astro.config`,
  },
  {
    name: 'Docusaurus',
    configs: scripts('docusaurus.config'),
    publishes: (path) => /^static\/|^(?:docs|blog|i18n|versioned_docs|src\/pages)\/(?!_|.*\/_)/.test(path),
    advice: `${move} docusaurus.config`,
  },
  {
    name: 'VitePress',
    configs: [...scripts('.vitepress/config'), ...scripts('.vitepress/config/index')],
    publishes: (path, config) => isIn(path, config, 'srcDir', '.'),
    advice: "Add srcExclude: ['**/*.lab.md'] to its config",
  },
  {
    name: 'MkDocs',
    configs: ['mkdocs.yml', 'mkdocs.yaml'],
    publishes: (path, config) => isIn(path, config, 'docs_dir', 'docs'),
    advice: `${move} mkdocs.yml`,
  },
  {
    name: 'Hugo',
    configs: ['hugo.toml', 'hugo.yaml', 'hugo.json', 'config.toml', 'config/_default/hugo.toml'],
    publishes: (path, config) => path.startsWith('static/') || isIn(path, config, 'contentDir', 'content'),
    advice: `${move} content`,
  },
  {
    name: 'Sphinx',
    configs: ['conf.py'],
    publishes: (path, config) => path.startsWith('_static/') || /myst|recommonmark/.test(config),
    advice: "Add '**.lab.md' to exclude_patterns in conf.py",
  },
];

/** A config that mentions lab files, in a glob or a regular expression, is taken to exclude them. */
const excludesLabs = /\.lab\\*\.md/;

/** The mistake of a lab file that a site generator would publish, with its solutions. */
export function misplaced(file: string): Mistake[] {
  for (let folder = dirname(resolve(file)); folder !== dirname(folder); folder = dirname(folder)) {
    const path = relative(folder, file).replaceAll(sep, '/');
    for (const { name, configs, publishes, advice } of generators) {
      const found = configs.map((each) => join(folder, each)).find((each) => existsSync(each));
      const config = found && readFileSync(found, 'utf8');
      if (config !== undefined && !excludesLabs.test(config) && publishes(path, config))
        return [{ file: relative('', file), line: 1, message: `${name} would publish this lab's file. ${advice}.` }];
    }
  }
  return [];
}

/** The warning for a file that has a step's checks, but won't be read as a lab. */
function misnamed(file: string, labs: readonly string[]): Mistake[] {
  const name = basename(file);
  if (readLabName(name) || isTextFile(name)) return [];
  // A lab reports its own translations when it's read.
  const { id } = misnamedTranslation(name) ?? {};
  if (labs.some((lab) => dirname(lab) === dirname(file) && readLabName(basename(lab))!.id === id)) return [];
  const line = firstLabBlockLine(readFileSync(file, 'utf8'));
  const meant = `${name.toLowerCase().replace(/(?:[-_.]labs?)?\.\w+$/, '')}.lab.md`;
  return line === undefined
    ? []
    : [{ file: relative('', file), line, message: `To make this a lab, name it ${meant}.` }];
}

/** The lab files in and below a folder, with their translations, and warnings about those that are named wrongly. */
export function labFilesIn(folder: string): { files: string[]; warnings: Mistake[] } {
  const texts = projectFiles(folder, /\.(?:mdx?|markdown)$/i);
  const files = texts.filter((file) => readLabName(basename(file)));
  return { files, warnings: texts.flatMap((file) => misnamed(file, files)) };
}
