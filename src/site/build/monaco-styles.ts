import type { Plugin } from 'vite';

const prefix = '\0monaco-styles:';

/**
 * Makes Monaco's style sheets part of its script. Astro links the sheets of a script in every page that may `import()` it,
 * so each page would wait for them.
 */
export function monacoStyles(): Plugin {
  return {
    name: 'swarmbox:monaco-styles',
    apply: 'build',
    enforce: 'pre',
    resolveId: {
      filter: { id: /\.css$/ },
      async handler(source, importer) {
        const sheet = importer?.includes('/monaco-editor/') && (await this.resolve(source, importer));
        return sheet ? `${prefix}${sheet.id}.js` : null;
      },
    },
    load: {
      filter: { id: new RegExp(`^${prefix}`) },
      handler: (id) => `import textContent from ${JSON.stringify(`${id.slice(prefix.length, -'.js'.length)}?inline`)};
document.head.append(Object.assign(document.createElement('style'), { textContent }));`,
    },
  };
}
