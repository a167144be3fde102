import path from 'node:path';

/** Every layer above the emulator may use these. */
const helpers = ['shell', 'validation', 'i18n', 'text', 'threads'];
const core = ['course', 'client', 'why', 'lessons', 'lab', 'sharing', 'twin', 'blocks', ...helpers];

/**
 * The layers of the source, and the layers that each may import. `packages` are the npm packages that it may use.
 * docs/design.md explains them.
 *
 * @type {Readonly<Record<string, { may: readonly string[]; packages?: readonly string[] | 'any' }>>}
 */
export const layers = {
  bin: { may: ['publish', 'embed', 'features', 'library', 'cli', ...core, 'emulator/sim'], packages: 'any' },
  publish: { may: ['site', 'embed', 'ui', 'cli', ...core], packages: 'any' },
  site: { may: ['features', 'ui', ...core], packages: 'any' },
  embed: { may: ['features', 'ui', ...core], packages: 'any' },
  features: { may: ['ui', 'cli', ...core, 'emulator/api', 'emulator/sim'], packages: 'any' },
  ui: { may: core, packages: 'any' },
  cli: { may: helpers, packages: 'any' },
  content: { may: ['lessons'] },
  course: { may: ['lessons', 'lab', 'blocks', ...helpers], packages: 'any' },
  client: {
    may: ['lessons', 'lab', 'sharing', ...helpers, 'emulator/sim'],
    packages: ['@preact/signals-core', 'idb', 'zod/mini'],
  },
  why: { may: ['lab', ...helpers] },
  lessons: { may: ['lab', ...helpers], packages: ['zod/mini'] },
  library: {
    may: ['why', 'lab', 'twin', ...helpers, 'emulator/sim'],
    packages: ['node:fs', 'node:http', 'node:net', 'node:os', 'node:path', 'node:timers'],
  },
  sharing: { may: ['lab', ...helpers], packages: ['zod/mini'] },
  twin: { may: ['lab', ...helpers] },
  blocks: {
    may: ['lab', ...helpers, 'emulator/sim'],
    packages: ['mdast', 'remark-frontmatter', 'remark-parse', 'unified'],
  },
  shell: { may: ['text'] },
  validation: { may: ['i18n', 'text'], packages: ['zod/mini', 'jsonc-parser'] },
  i18n: { may: [] },
  threads: { may: [] },
  text: { may: [], packages: ['@exodus/bytes'] },
  lab: {
    may: ['validation', ...emulator('internet images docker engine programs bash swarm text host api net sim')],
    packages: ['zod/mini'],
  },
  'emulator/internet': { may: emulator('net sim') },
  'emulator/images': { may: emulator('programs bash text host api net sim') },
  'emulator/docker': { may: emulator('api template text host sim'), packages: ['yaml'] },
  'emulator/engine': { may: emulator('api swarm text host net sim') },
  'emulator/programs': { may: emulator('bash text host api net sim'), packages: ['unbash'] },
  'emulator/bash': { may: emulator('text host sim'), packages: ['unbash'] },
  'emulator/swarm': { may: emulator('api template net sim') },
  'emulator/template': { may: emulator('text sim') },
  'emulator/text': { may: emulator('host api sim') },
  'emulator/host': { may: emulator('api net sim'), packages: ['fflate'] },
  'emulator/api': { may: [] },
  'emulator/net': { may: emulator('sim') },
  'emulator/sim': { may: [] },
};

/**
 * Features don't import each other, except for these.
 *
 * @type {Readonly<Record<string, readonly string[]>>}
 */
const featureImports = { classroom: ['on-call', 'plans'] };

/** @param {string} names */
function emulator(names) {
  return names.split(' ').map((name) => `emulator/${name}`);
}

/** @type {(file: string) => string | undefined} */
const featureOf = (file) => /^src\/features\/([^/]+)\//.exec(file)?.[1];

/**
 * The layer of a file; undefined for tests, scripts and configuration.
 *
 * @param {string} file path from the project's root, with slashes
 */
export function layerOf(file) {
  const [top, folder = '', part = ''] = file.split('/');
  if (top === 'content') return 'content';
  if (top !== 'src') return undefined;
  return folder === 'emulator' ? `emulator/${part}` : folder;
}

/**
 * The file that a rule is checking, from the project's root and with slashes.
 *
 * @param {import('eslint').Rule.RuleContext} context
 */
export const fileOf = (context) => path.relative(context.cwd, context.filename).split(path.sep).join('/');

/**
 * Explains why a file may not import something; undefined when it may.
 *
 * @param {string} file the importing file, from the project's root
 * @param {string} specifier the text in the import statement
 */
function importProblem(file, specifier) {
  const layer = layerOf(file);
  if (layer === undefined) return undefined;
  const { may, packages = [] } = layers[layer] ?? {};
  if (!may) return `Add ${layer} to the layers in lint/layers.js`;
  if (!specifier.startsWith('.')) {
    const isAllowed = packages === 'any' || packages.some((name) => `${specifier}/`.startsWith(`${name}/`));
    return isAllowed ? undefined : `${layer} may not use the package ${specifier}`;
  }
  const target = path.posix.join(path.posix.dirname(file), specifier);
  const [from, to] = [featureOf(file), featureOf(target)];
  if (from && to && from !== to && !featureImports[from]?.includes(to))
    return `${from} may not import ${to}: move what both need into the core`;
  const imported = layerOf(target);
  if (imported === layer || (imported !== undefined && may.includes(imported))) return undefined;
  return `${layer} may not import ${imported ?? target}: see the layers in docs/design.md`;
}

/**
 * Listeners for everything that imports: `import` and `export … from`, for types only too, and `import()`.
 *
 * @param {(node: any, specifier: string) => void} visit
 * @returns {import('eslint').Rule.RuleListener}
 */
export function onImports(visit) {
  /** @param {any} node */
  const check = (node) => {
    const specifier = node.source?.value;
    if (typeof specifier === 'string') visit(node, specifier);
  };
  return {
    ImportDeclaration: check,
    ExportAllDeclaration: check,
    ExportNamedDeclaration: check,
    ImportExpression: check,
    TSImportType: check,
  };
}

/** @type {import('eslint').Rule.RuleModule} */
export const layerRule = {
  meta: { type: 'problem', schema: [], messages: { layer: '{{why}}.' } },
  create(context) {
    const file = fileOf(context);
    return onImports((node, specifier) => {
      const why = importProblem(file, specifier);
      if (why !== undefined) context.report({ node, messageId: 'layer', data: { why } });
    });
  },
};
