import { program, readOptions } from '../shared/options.ts';

/** Replaces environment variables in its input: all, or only those that its argument names. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'v|variables');
  const [format] = options.operands;
  const names = [...(format ?? '').matchAll(/\$\{?(\w+)/g)].map(([, name = '']) => name);
  if (options.has('v')) {
    yield* self.print(names.map((name) => `${name}\n`).join(''));
    return 0;
  }
  const text = yield* self.readAll(self.stdin);
  const filled = text.replace(/\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))/g, (whole, braced?: string, plain?: string) => {
    const name = braced ?? plain ?? '';
    return format === undefined || names.includes(name) ? (self.env.get(name) ?? '') : whole;
  });
  yield* self.print(filled);
  return 0;
});
