import js from '@eslint/js';
import astro from 'eslint-plugin-astro';
import { defineConfig } from 'eslint/config';
import project from './lint/plugin.js';

/* ESLint checks only .astro files, whose templates oxlint can't read. See oxlint.config.ts for all other files. */
export default defineConfig(
  { linterOptions: { reportUnusedDisableDirectives: 'error' } },
  js.configs.recommended,
  ...astro.configs['flat/recommended'],
  ...astro.configs['flat/jsx-a11y-recommended'],
  {
    files: ['src/**/*.astro'],
    plugins: { project },
    rules: {
      'project/cycles': 'error',
      'project/layers': 'error',
      // Areas that scroll must be reachable by keyboard. A scrolling table is wrapped in a group.
      'astro/jsx-a11y/no-noninteractive-tabindex': [
        'error',
        { tags: ['pre'], roles: ['tabpanel', 'separator', 'group'] },
      ],
    },
  },
);
