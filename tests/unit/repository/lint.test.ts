// @module-tag slow
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { layers } from '../../../lint/layers.js';

/* Runs the real linter once, on a project that has our configuration and one file for each case. */

const nondeterministic = [
  'Date.now()',
  'performance.now()',
  'globalThis.setTimeout(f, 1)',
  'queueMicrotask(f)',
  'Promise.resolve(1)',
  'let p: Promise<void>',
  'const f = async () => 1',
  'await f()',
  'crypto.randomUUID()',
  'Math.random()',
  'Math.pow(2, 0.5)',
  'a.localeCompare(b)',
  'Error.captureStackTrace(e)',
  'error.stack',
  'new Error().stack',
  'process.env',
  'document.title',
  'const m = import("./x.ts")',
];
const deterministic = [
  'Math.floor(1.5)',
  'let p: PromiseLike<void>',
  'load(() => import("./x.ts"))',
  'const process = { env: 1 }; process.env',
  'structuredClone(x)',
  'service.stack',
];
const closingImports = [
  `import './a.ts';`,
  `import type { A } from './a.ts';`,
  `export const later = () => import('./a.ts');`,
  `export type A = import('./a.ts').A;`,
  `export type * from './a.ts';`,
];
const forbiddenImports = [
  ['src/emulator/host/a.ts', '../engine/index.ts'],
  ['src/emulator/host/b.ts', 'unbash'],
  ['src/site/a.ts', '../emulator/engine/index.ts'],
  ['src/ui/a.ts', '../features/review/model/reviews.ts'],
  ['src/features/plans/a.ts', '../classroom/model/protocol.ts'],
  ['src/features/on-call/cli/a.ts', '../../rehearsal/model/index.ts'],
  ['src/features/review/ui/a.ts', '../../../site/render/paths.ts'],
  ['src/new-layer/a.ts', '../lab/index.ts'],
  ['src/lab/a.ts', '../../scripts/size/main.ts'],
  ['src/features/rehearsal/cli/b.ts', '../../../bin/shared/own-course.ts'],
  ['src/features/on-call/embed/a.ts', '../../../embed/frame/frame.ts'],
  ['content/a/lab.ts', '../../src/lab/index.ts'],
] as const;
const allowedImports = [
  ['src/emulator/engine/a.ts', '../host/index.ts'],
  ['src/emulator/bash/a.ts', 'unbash'],
  ['src/features/classroom/a.ts', '../plans/model/plan.ts'],
  ['src/features/rehearsal/cli/a.ts', '../../../cli/options.ts'],
  ['src/site/b.ts', '@xterm/xterm'],
  ['content/b/lab.ts', '../../src/lessons/index.ts'],
] as const;

const snippetFile = (code: string) => `src/emulator/sim/${[...nondeterministic, ...deterministic].indexOf(code)}.ts`;
const cycleFolder = (code: string) => `src/client/${closingImports.indexOf(code)}`;
const files = [
  ['src/emulator/programs/forgot.ts', 'export function* f(self) { self.print("a"); }'] as const,
  ['src/emulator/programs/yielded.ts', 'export function* f(self) { yield* self.print("a"); }'] as const,
  ...[...nondeterministic, ...deterministic].map((code) => [snippetFile(code), `${code}; export {};`] as const),
  ...[...forbiddenImports, ...allowedImports].map(([file, specifier]) => [file, `import '${specifier}';`] as const),
  ...closingImports.flatMap((code) => [
    [`${cycleFolder(code)}/a.ts`, `import './b.ts'; import './c.ts';`] as const,
    [`${cycleFolder(code)}/b.ts`, code] as const,
    [`${cycleFolder(code)}/c.ts`, 'export {};'] as const,
  ]),
];

let diagnostics: { filename: string; code?: string }[] = [];

beforeAll(() => {
  const root = mkdtempSync(join(tmpdir(), 'swarmbox-lint-'));
  for (const path of ['lint', 'oxlint.config.ts', 'package.json']) cpSync(path, join(root, path), { recursive: true });
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'), 'junction');
  for (const [file, text] of files) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
  const command = [resolve('node_modules/oxlint/bin/oxlint'), '--format=json', 'src', 'content'];
  ({ diagnostics } = JSON.parse(spawnSync(process.execPath, command, { cwd: root, encoding: 'utf8' }).stdout));
  rmSync(root, { recursive: true });
});

const brokenRules = (file: string): string[] =>
  diagnostics.flatMap(({ filename, code = '' }) =>
    filename === file ? (/cycles|determinism|layers|yields|no-restricted-globals/.exec(code)?.[0] ?? []) : [],
  );

test.each(nondeterministic)('the emulator may not use %s', (code) => {
  expect(brokenRules(snippetFile(code))).not.toEqual([]);
});

test.each(deterministic)('the emulator may use %s', (code) => {
  expect(brokenRules(snippetFile(code))).toEqual([]);
});

test.each(closingImports)('a cycle that ends in %s is reported in each of its files', (code) => {
  expect(['a', 'b', 'c'].map((name) => brokenRules(`${cycleFolder(code)}/${name}.ts`))).toEqual([
    ['cycles'],
    ['cycles'],
    [],
  ]);
});

test.each(forbiddenImports)('%s may not import %s', (file) => expect(brokenRules(file)).toEqual(['layers']));

test.each(allowedImports)('%s may import %s', (file) => expect(brokenRules(file)).toEqual([]));

test('a program may not forget yield*', () => {
  expect(['forgot', 'yielded'].map((name) => brokenRules(`src/emulator/programs/${name}.ts`))).toEqual([
    ['yields'],
    [],
  ]);
});

test('no layer may import itself through others', () => {
  for (const [name, { may }] of Object.entries(layers)) {
    const reached = new Set(may);
    for (const layer of reached) for (const next of layers[layer]?.may ?? []) reached.add(next);
    expect(reached).not.toContain(name);
  }
});
