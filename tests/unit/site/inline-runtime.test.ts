import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { inlineRuntime } from '../../../src/site/build/inline-runtime.ts';

const chunk = (fileName: string, module: string, code: string) => ({
  [fileName]: { type: 'chunk', fileName, moduleIds: [module], code },
});

test("a script gets its own copy of the bundler's runtime, whose variables don't clash with its own", () => {
  const bundle = {
    ...chunk('rolldown-runtime-a1.js', '\0rolldown/runtime.js', 'var e=2,n=t=>t*e;export{n as t};'),
    ...chunk('emulator.js', 'emulator.ts', 'import{t as e}from"./rolldown-runtime-a1.js";var n=21;e(n)'),
  };
  (inlineRuntime().generateBundle as (options: object, files: object) => void)({}, bundle);
  expect(Object.keys(bundle)).toEqual(['emulator.js']);
  expect(runInNewContext(bundle['emulator.js']!.code)).toBe(42);
});
