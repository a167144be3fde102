import { defineConfig } from 'oxfmt';

export default defineConfig({
  singleQuote: true,
  printWidth: 120,
  sortPackageJson: false,
  ignorePatterns: [
    // Generated or recorded.
    'data/images.json',
    'docs/reference/checks.md',
    'docs/reference/embeddable.md',
    'docs/reference/emulator/emulated.md',
    'public/schemas',
    'src/emulator/images/hub/table.json',
    'tests/conformance/compare.mjs',
    'tests/conformance/course/coverage.json',
    'tests/conformance/{course,experiments}/recordings',
    'tests/conformance/deploys/cases',
    'tests/conformance/transcripts',
    'tests/e2e/**/*.json',
    'tests/integration/on-call/real/results.json',
    'tests/promises/stored',
    'tests/unit/**/*.json',
    // The formatter would reflow the tags of lessons.
    'content/**/*.mdx',
    'examples/**/*.mdx',
    '!content/pages/**/*.mdx',
    // Learners see these exactly as they are.
    'content/**/files',
    'examples/**/files',
    'kit/demo/shop/head.html',
  ],
});
