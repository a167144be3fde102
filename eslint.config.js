import js from '@eslint/js';
import astro from 'eslint-plugin-astro';
import a11y from 'eslint-plugin-jsx-a11y-x';
import reactHooks from 'eslint-plugin-react-hooks';
import { defineConfig } from 'eslint/config';
import globals from 'globals';
import tseslint from 'typescript-eslint';
import { bannedGlobals, bannedSyntax, errorStackRule } from './eslint/banned.js';
import { circleRule } from './eslint/circles.js';
import { layerRule } from './eslint/layers.js';

/** Elements that take the keyboard's focus although they are not controls: scrolling areas and movable separators. */
const focusable = { tags: ['pre'], roles: ['tabpanel', 'separator'] };

export default defineConfig(
  {
    ignores: ['dist', 'lib', '.astro', 'coverage', 'test-results', 'playwright-report'],
  },
  { linterOptions: { reportUnusedDisableDirectives: 'error' } },
  js.configs.recommended,
  {
    files: ['**/*.{ts,tsx}'],
    extends: [tseslint.configs.strictTypeChecked],
    languageOptions: { parserOptions: { projectService: true, tsconfigRootDir: import.meta.dirname } },
    rules: {
      '@typescript-eslint/consistent-type-imports': ['error', { fixStyle: 'separate-type-imports' }],
      '@typescript-eslint/no-confusing-void-expression': 'off',
      '@typescript-eslint/no-deprecated': 'off', // `npm run check` fails on deprecated names already
      '@typescript-eslint/no-unnecessary-condition': 'off', // reports conditions that a call in between can change
      '@typescript-eslint/no-invalid-void-type': 'off', // wait<void>(…)
      '@typescript-eslint/no-meaningless-void-operator': 'off',
      '@typescript-eslint/no-misused-spread': ['error', { allow: ['string'] }], // splits by code point, as intended
      '@typescript-eslint/no-non-null-assertion': 'off',
      '@typescript-eslint/no-unnecessary-type-parameters': 'off',
      // The compiler refuses enums (erasableSyntaxOnly), and looking for them takes an eighth of the linter's time.
      '@typescript-eslint/no-unsafe-enum-assignment': 'off',
      '@typescript-eslint/no-unsafe-enum-comparison': 'off',
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
      '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true, allowBoolean: true }],
      '@typescript-eslint/unified-signatures': 'off',
      'no-control-regex': 'off', // terminals are made of control characters
      'no-undef': 'off', // the compiler checks it
      'require-yield': 'off', // a program that never waits is still a coroutine
    },
  },
  {
    files: ['**/*.{js,mjs}'],
    languageOptions: { globals: globals.node },
  },
  {
    files: ['src/**/*.{ts,tsx,astro}', 'content/**/*.ts'],
    plugins: { project: { rules: { circles: circleRule, layers: layerRule, 'error-stack': errorStackRule } } },
    rules: { 'project/circles': 'error', 'project/layers': 'error' },
  },
  // Below the site no code may use real time, random numbers or the browser.
  {
    files: ['{src/{emulator,lab,lessons,incidents},content}/**/*.ts'],
    ignores: ['src/lab/{keeper,pace,worker,worker-lab,open}.ts'],
    rules: {
      'project/error-stack': 'error',
      'no-restricted-globals': ['error', { globals: bannedGlobals, checkGlobalObject: true }],
      'no-restricted-syntax': ['error', ...bannedSyntax],
    },
  },
  // The client runs in pages, frames and tests alike, so whatever it needs of a page is passed to it.
  {
    files: ['src/client/**/*.ts'],
    ignores: ['src/client/storage/browser.ts'],
    rules: {
      'no-restricted-globals': [
        'error',
        ...'window document location history navigator localStorage sessionStorage indexedDB'.split(' '),
        ...'addEventListener requestAnimationFrame matchMedia Worker BroadcastChannel'.split(' '),
      ],
    },
  },
  {
    files: ['tests/**/*.ts', 'bench/**/*.ts'],
    rules: {
      '@typescript-eslint/no-unsafe-argument': 'off',
      '@typescript-eslint/no-unsafe-assignment': 'off',
      '@typescript-eslint/no-unsafe-member-access': 'off',
      '@typescript-eslint/unbound-method': 'off',
    },
  },
  {
    files: ['tests/{e2e,every-page,generators}/**/*.ts'],
    ignores: ['tests/e2e/fixtures.ts'],
    rules: {
      'no-restricted-imports': [
        'error',
        {
          name: '@playwright/test',
          importNames: ['test'],
          message: 'Import it from tests/e2e/fixtures.ts, so that uncaught page errors fail the test.',
        },
      ],
    },
  },
  {
    files: ['src/**/*.tsx'],
    ...a11y.configs.recommended,
    plugins: { ...a11y.configs.recommended.plugins, 'react-hooks': reactHooks },
    rules: {
      ...a11y.configs.recommended.rules,
      'jsx-a11y-x/interactive-supports-focus': 'off', // a group with a roving tab stop takes no focus itself
      'jsx-a11y-x/no-noninteractive-tabindex': ['error', focusable],
      'react-hooks/exhaustive-deps': 'error',
      'react-hooks/rules-of-hooks': 'error',
    },
  },
  ...astro.configs['flat/recommended'],
  ...astro.configs['flat/jsx-a11y-recommended'],
  {
    files: ['src/**/*.astro'],
    // A table that scrolls is in a group, which the keyboard must be able to reach.
    rules: {
      'astro/jsx-a11y/no-noninteractive-tabindex': ['error', { ...focusable, roles: [...focusable.roles, 'group'] }],
    },
  },
);
