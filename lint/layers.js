import path from 'node:path';

/**
 * The layers of the source, and the layers that each may import: the table of docs/design.md as data. `packages` are
 * the npm packages that a layer may use; the site and the command-line tools may use any.
 *
 * @type {Readonly<Record<string, { may: readonly string[]; packages?: readonly string[] | 'any' }>>}
 */
export const layers = {
  content: { may: ['lessons'] },
  publish: { may: ['embed', 'site', 'course', 'lessons', 'lab'], packages: 'any' },
  embed: { may: ['site', 'course', 'client', 'lessons', 'lab', 'sharing', 'rehearsal', 'incidents'], packages: 'any' },
  site: {
    may: ['course', 'client', 'lessons', 'lab', 'sharing', 'twin', 'rehearsal', 'classroom', 'incidents', 'content'],
    packages: 'any',
  },
  client: { may: ['lessons', 'lab', 'sharing'], packages: ['@preact/signals-core', 'idb'] },
  course: { may: ['lessons', 'lab'], packages: 'any' },
  lessons: { may: ['lab'] },
  library: { may: ['lab', 'twin', 'sim'], packages: ['node:fs', 'node:http', 'node:net', 'node:path', 'node:timers'] },
  rehearsal: { may: ['lessons', 'lab', 'twin', 'api', 'sim'], packages: ['yaml'] },
  incidents: { may: ['lessons', 'lab', 'sharing', 'sim'], packages: ['yaml'] },
  sharing: { may: ['lab'] },
  twin: { may: ['lab'] },
  classroom: {
    may: ['incidents', 'lessons', 'lab', 'sharing'],
    packages: ['pg', 'node:crypto', 'node:http', 'node:sqlite', 'node:timers'],
  },
  bin: {
    may: [
      'publish',
      'course',
      'classroom',
      'library',
      'embed',
      'rehearsal',
      'incidents',
      'lessons',
      'lab',
      'sharing',
      'twin',
      'docker',
      'api',
      'sim',
    ],
    packages: 'any',
  },
  lab: {
    may: ['internet', 'images', 'docker', 'engine', 'programs', 'bash', 'swarm', 'text', 'host', 'api', 'net', 'sim'],
  },
  internet: { may: ['net', 'sim'] },
  images: { may: ['programs', 'bash', 'text', 'host', 'api', 'net', 'sim'] },
  docker: { may: ['api', 'text', 'host', 'sim'], packages: ['yaml'] },
  engine: { may: ['api', 'swarm', 'text', 'host', 'net', 'sim'] },
  programs: { may: ['bash', 'text', 'host', 'api', 'sim'], packages: ['unbash'] },
  bash: { may: ['text', 'host', 'sim'], packages: ['unbash'] },
  swarm: { may: ['api', 'net', 'sim'] },
  text: { may: ['host', 'api', 'sim'] },
  host: { may: ['net', 'sim'], packages: ['fflate'] },
  api: { may: [] },
  net: { may: ['sim'] },
  sim: { may: [] },
};

/**
 * The layer of a file; undefined for tests, scripts and configuration.
 *
 * @param {string} file path from the project's root, with slashes
 */
export function layerOf(file) {
  const [top, folder = '', part = ''] = file.split('/');
  if (top === 'content') return 'content';
  if (top !== 'src') return undefined;
  const name = folder === 'emulator' ? part : folder;
  return Object.hasOwn(layers, name) ? name : undefined;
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
export function importProblem(file, specifier) {
  const layer = layerOf(file);
  const rule = layer === undefined ? undefined : layers[layer];
  if (layer === undefined || rule === undefined) return undefined;
  if (!specifier.startsWith('.')) {
    if (
      rule.packages === 'any' ||
      rule.packages?.some((name) => specifier === name || specifier.startsWith(`${name}/`))
    )
      return undefined;
    return `${layer} may not use the package ${specifier}`;
  }
  const target = path.posix.normalize(path.posix.join(path.posix.dirname(file), specifier));
  const imported = layerOf(target);
  if (imported === layer || (imported !== undefined && rule.may.includes(imported))) return undefined;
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
