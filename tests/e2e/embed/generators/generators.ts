/** The lines that docs/guides/embedding-generators.md tells authors to insert, with the address of the tested site. */
export interface Lines {
  /** Address of the script. */
  readonly script: string;
  readonly element: string;
}

/** A generator of documentation sites, and the smallest site with a lab, built according to docs/guides/embedding-generators.md. */
export interface Generator {
  readonly name: string;
  /** The program and the Debian package that contains it; without it, npm provides the generator. */
  readonly debian?: { readonly program: string; readonly package: string };
  readonly build: string;
  /** Where `swarmbox embed` writes, and the script's address then. Without it, the script comes from the tested site. */
  readonly copy?: { readonly folder: string; readonly script: string };
  /** The folder of the built site. */
  readonly output: string;
  /** The page with the lab. The start page has a link to it with the text "Lab". */
  readonly page: string;
  /** Where a page of Markdown goes, and its address on the site. Absent for those that have no Markdown. */
  readonly markdown?: { readonly folder: string; readonly suffix: '/' | '.html' };
  files: (lines: Lines) => Readonly<Record<string, string>>;
}

const start = '# Start\n\n';

/** Where Vue must not look for a component of this name. */
const isCustomElement = `{ template: { compilerOptions: { isCustomElement: (tag) => tag === 'swarm-lab' } } }`;
/** The start page of an application: its script draws a link, and the lab once that has been followed. */
const application = (script: string, entry: string): string =>
  `<!doctype html><html lang="en"><title>Shop</title><script src="${script}" async></script><div id="app"></div><script type="module" src="/${entry}"></script></html>`;

export const generators: readonly Generator[] = [
  {
    name: 'Starlight',
    build: 'npx astro build',
    output: 'dist',
    page: 'lab/',
    markdown: { folder: 'src/content/docs', suffix: '/' },
    files: ({ script, element }) => ({
      'package.json': JSON.stringify({
        private: true,
        type: 'module',
        dependencies: { '@astrojs/starlight': '0.43.1', astro: '7.3.5' },
      }),
      'astro.config.mjs': `import starlight from '@astrojs/starlight';
const head = [{ tag: 'script', attrs: { src: '${script}', async: true } }];
export default { integrations: [starlight({ title: 'Shop', pagefind: false, head })] };`,
      'src/content.config.ts': `import { defineCollection } from 'astro:content';
import { docsLoader } from '@astrojs/starlight/loaders';
import { docsSchema } from '@astrojs/starlight/schema';
export const collections = { docs: defineCollection({ loader: docsLoader(), schema: docsSchema() }) };`,
      'src/content/docs/index.md': `---\ntitle: Start\n---\n\n[Lab](./lab/)\n`,
      'src/content/docs/lab.mdx': `---\ntitle: Update\n---\n\n<script is:inline src="${script}" async></script>\n\n${element}\n`,
    }),
  },
  {
    name: 'Docusaurus',
    build: 'npx docusaurus build',
    copy: { folder: 'static', script: '/embed/v1/embed.js' },
    output: 'build',
    page: 'lab/',
    markdown: { folder: 'docs', suffix: '/' },
    files: ({ script, element }) => ({
      'package.json': JSON.stringify({
        private: true,
        dependencies: {
          '@docusaurus/core': '3.10.2',
          '@docusaurus/preset-classic': '3.10.2',
          react: '19.2.0',
          'react-dom': '19.2.0',
        },
      }),
      'docusaurus.config.js': `module.exports = {
  title: 'Shop',
  url: 'http://127.0.0.1',
  baseUrl: '/',
  trailingSlash: true,
  themeConfig: { colorMode: { respectPrefersColorScheme: true } },
  scripts: ['${script}'],
  presets: [['classic', { docs: { routeBasePath: '/' }, blog: false }]],
};`,
      'docs/index.md': `---\nslug: /\n---\n\n${start}[Lab](./lab.mdx)\n`,
      'docs/lab.mdx': `# Update\n\n${element}\n`,
    }),
  },
  {
    name: 'VitePress',
    build: 'npx vitepress build',
    copy: { folder: 'public', script: '/embed/v1/embed.js' },
    output: '.vitepress/dist',
    page: 'lab.html',
    markdown: { folder: '.', suffix: '.html' },
    files: ({ script, element }) => ({
      'package.json': JSON.stringify({ private: true, type: 'module', dependencies: { vitepress: '1.6.4' } }),
      '.vitepress/config.mjs': `export default {
  title: 'Shop',
  head: [['script', { src: '${script}', async: '' }]],
  vue: ${isCustomElement},
};`,
      'index.md': `${start}[Lab](./lab.md)\n`,
      'lab.md': `# Update\n\n${element}\n`,
    }),
  },
  {
    name: 'React',
    build: 'npx vite build',
    output: 'dist',
    page: '#lab',
    files: ({ script, element }) => ({
      'package.json': JSON.stringify({
        private: true,
        type: 'module',
        dependencies: { react: '19.3.1', 'react-dom': '19.3.1', vite: '8.3.8' },
      }),
      'index.html': application(script, 'main.jsx'),
      'main.jsx': `import * as React from 'react';
import { createRoot } from 'react-dom/client';
function App() {
  const [hash, setHash] = React.useState(location.hash);
  React.useEffect(() => {
    const follow = () => setHash(location.hash);
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  return hash === '#lab' ? <main>${element}</main> : <a href="#lab">Lab</a>;
}
createRoot(document.getElementById('app')).render(<App />);`,
    }),
  },
  {
    name: 'Vue',
    build: 'npx vite build',
    output: 'dist',
    page: '#lab',
    files: ({ script, element }) => ({
      'package.json': JSON.stringify({
        private: true,
        type: 'module',
        dependencies: { vue: '3.5.48', vite: '8.3.8', '@vitejs/plugin-vue': '6.1.2' },
      }),
      'vite.config.js': `import vue from '@vitejs/plugin-vue';
export default { plugins: [vue(${isCustomElement})] };`,
      'index.html': application(script, 'main.js'),
      'main.js': `import { createApp } from 'vue';
import App from './App.vue';
createApp(App).mount('#app');`,
      'App.vue': `<script setup>
import { ref } from 'vue';
const hash = ref(location.hash);
addEventListener('hashchange', () => (hash.value = location.hash));
</script>
<template>
  <main v-if="hash === '#lab'">${element}</main>
  <a v-else href="#lab">Lab</a>
</template>`,
    }),
  },
  {
    name: 'MkDocs Material',
    debian: { program: 'mkdocs', package: 'mkdocs-material' },
    build: 'mkdocs build --quiet',
    copy: { folder: 'docs', script: 'embed/v1/embed.js' },
    output: 'site',
    page: 'lab/',
    markdown: { folder: 'docs', suffix: '/' },
    files: ({ script, element }) => ({
      'mkdocs.yml': `site_name: Shop
site_url: http://127.0.0.1/
theme:
  name: material
  font: false
  features: [navigation.instant, content.code.copy]
  palette:
    - { media: '(prefers-color-scheme: light)', scheme: default }
    - { media: '(prefers-color-scheme: dark)', scheme: slate }
markdown_extensions: [pymdownx.highlight, pymdownx.superfences]
extra_javascript: ['${script}']`,
      'docs/index.md': `${start}[Lab](lab.md)\n`,
      'docs/lab.md': `# Update\n\n${element}\n`,
    }),
  },
  {
    name: 'Hugo',
    debian: { program: 'hugo', package: 'hugo' },
    build: 'hugo --quiet',
    copy: { folder: 'static', script: '/embed/v1/embed.js' },
    output: 'public',
    page: 'lab/',
    markdown: { folder: 'content', suffix: '/' },
    files: ({ script, element }) => {
      const layout = `<!doctype html><html lang="en"><meta charset="utf-8"><title>{{ .Title }}</title>
<meta name="viewport" content="width=device-width"><script src="${script}" async></script>
<style>:root { color-scheme: light dark } main { max-width: 45em; margin: auto } pre { padding: 1em; overflow: auto }</style>
<main><h1>{{ .Title }}</h1>{{ .Content }}</main></html>`;
      return {
        'config.toml': `baseURL = '/'\n[markup.goldmark.renderer]\nunsafe = true\n[markup.highlight]\nlineNos = true\nlineNumbersInTable = false\n`,
        'layouts/_default/single.html': layout,
        'layouts/index.html': layout,
        'content/_index.md': '---\ntitle: Start\n---\n\n[Lab](lab/)\n',
        'content/lab.md': `---\ntitle: Update\n---\n\n${element}\n`,
      };
    },
  },
  {
    name: 'Sphinx',
    debian: { program: 'sphinx-build', package: 'python3-sphinx' },
    build: 'sphinx-build -q . built',
    copy: { folder: '_static', script: 'embed/v1/embed.js' },
    output: 'built',
    page: 'lab.html',
    files: ({ script, element }) => ({
      'conf.py': `project = 'Shop'\nhtml_static_path = ['_static']\nhtml_js_files = ['${script}']\n`,
      'index.rst': `Start\n=====\n\n.. toctree::\n\n   Lab <lab>\n`,
      'lab.rst': `Update\n======\n\n.. raw:: html\n\n${element.replace(/^/gm, '   ')}\n`,
    }),
  },
];
