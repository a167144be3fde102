import { defineConfig } from 'oxlint';
import { bannedGlobals } from './lint/determinism.js';

const errors = (names: string, prefix = '') =>
  Object.fromEntries(names.split(/\s+/).map((name) => [prefix + name, 'error' as const]));

/** What ESLint's `recommended` and typescript-eslint's `strict-type-checked` have beyond oxlint's `correctness`. */
const strictRules = {
  ...errors(`no-array-constructor no-case-declarations no-empty no-fallthrough no-prototype-builtins no-regex-spaces
    no-unexpected-multiline no-useless-assignment no-useless-constructor no-var prefer-const prefer-rest-params
    prefer-spread preserve-caught-error`),
  ...errors(
    `ban-ts-comment consistent-type-imports no-deprecated no-dynamic-delete no-empty-object-type no-explicit-any
    no-extraneous-class no-generated-empty-object-type no-misused-promises no-namespace no-non-null-asserted-nullish-coalescing
    no-require-imports no-unnecessary-boolean-literal-compare no-unnecessary-template-expression
    no-unnecessary-type-arguments no-unnecessary-type-assertion no-unnecessary-type-constraint
    no-unnecessary-type-conversion no-unsafe-argument no-unsafe-assignment no-unsafe-call
    no-unsafe-class-instance-assignment no-unsafe-function-type no-unsafe-member-access no-unsafe-return
    only-throw-error prefer-promise-reject-errors prefer-reduce-type-parameter prefer-return-this-type
    related-getter-setter-pairs require-await use-unknown-in-catch-callback-variable`,
    'typescript/',
  ),
};

const keyAndMouseHandlers = ['onClick', 'onMouseDown', 'onMouseUp', 'onKeyPress', 'onKeyDown', 'onKeyUp'];

/* The templates of .astro files are linted by ESLint: see eslint.config.js. */
export default defineConfig({
  plugins: ['typescript', 'oxc'],
  jsPlugins: ['./lint/plugin.js'],
  categories: { correctness: 'error' },
  options: { typeAware: true, reportUnusedDisableDirectives: 'error' },
  ignorePatterns: ['**/*.astro'],
  rules: {
    ...strictRules,
    'no-control-regex': 'off', // terminals are made of control characters
    'no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
    'require-yield': 'off', // a program that never waits is still a coroutine
    'oxc/number-arg-out-of-range': 'off', // assumes the limit of 20 digits that ES2018 raised
    'typescript/no-meaningless-void-operator': 'off',
    'typescript/no-misused-spread': ['error', { allow: ['string'] }], // splits by code point, as intended
    'typescript/require-array-sort-compare': 'off',
    'typescript/restrict-plus-operands': [
      'error',
      { allowAny: false, allowBoolean: false, allowNullish: false, allowNumberAndString: false, allowRegExp: false },
    ],
    'typescript/return-await': ['error', 'error-handling-correctness-only'],
    'project/cycles': 'error',
    'project/layers': 'error',
  },
  overrides: [
    {
      files: ['{src/{emulator,lab,lessons,i18n,features/on-call/model},content}/**/*.ts'],
      excludeFiles: [
        'src/lab/run/{checkpoint-pool,detail-feed,download,pace,question-queue,suspects,watched-scripts,work}.ts',
        'src/lab/stand-ins/servers.ts',
        'src/lab/worker/*.ts',
        'src/features/on-call/model/shift/{grader,verify-attempt}.ts',
        'src/features/on-call/model/debrief/{added-outage,loose-ends,side-effects}.ts',
      ],
      env: { browser: true, node: true, worker: true },
      rules: {
        'project/determinism': 'error',
        'project/yields': 'error',
        'no-restricted-globals': ['error', { globals: bannedGlobals, checkGlobalObject: true }],
      },
    },
    // The client runs in pages, frames and tests alike, so whatever it needs from a page is passed to it.
    {
      files: ['src/client/**/*.ts'],
      excludeFiles: ['src/client/storage/browser.ts'],
      env: { browser: true },
      rules: {
        'no-restricted-globals': [
          'error',
          ...'window document location history navigator localStorage sessionStorage indexedDB'.split(' '),
          ...'addEventListener requestAnimationFrame matchMedia Worker BroadcastChannel'.split(' '),
        ],
      },
    },
    {
      files: ['{tests,bench}/**/*.ts', '**/*.{js,mjs}'],
      rules: {
        'typescript/no-unsafe-argument': 'off',
        'typescript/no-unsafe-assignment': 'off',
        'typescript/no-unsafe-member-access': 'off',
        'typescript/unbound-method': 'off',
      },
    },
    {
      files: ['**/*.{js,mjs}'],
      env: { node: true },
      rules: { 'no-undef': 'error', 'typescript/no-unsafe-call': 'off', 'typescript/no-unsafe-return': 'off' },
    },
    {
      files: ['tests/e2e/**/*.ts'],
      excludeFiles: ['tests/e2e/fixtures.ts'],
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
      plugins: ['jsx-a11y', 'react'],
      rules: {
        'jsx-a11y/control-has-associated-label': 'off', // reports table cells and rows
        'jsx-a11y/interactive-supports-focus': 'off', // a group with a roving tab stop takes no focus itself
        'jsx-a11y/prefer-tag-over-role': 'off',
        'jsx-a11y/no-noninteractive-element-interactions': ['error', { handlers: keyAndMouseHandlers }],
        // Scrolling areas and movable separators take the focus, although they aren't controls.
        'jsx-a11y/no-noninteractive-tabindex': ['error', { tags: ['pre'], roles: ['tabpanel', 'separator'] }],
        'jsx-a11y/no-static-element-interactions': [
          'error',
          { handlers: keyAndMouseHandlers, allowExpressionValues: true },
        ],
        // These two are for the React Compiler. We use Preact, and signals are changed by assignment.
        'react/immutability': 'off',
        'react/purity': 'off',
        'react/rules-of-hooks': 'error',
      },
    },
  ],
});
