import type { Program } from '../../host/index.ts';
import { program, readOptions } from '../shared/options.ts';
import { helping } from './help.ts';
import { standIn, textOf } from './stand-in.ts';

/** There is no Node.js: this prints its version, and runs a stand-in for programs. */
export const main: Program = helping(
  program(function* (self) {
    const {
      has,
      operands: [file],
    } = yield* readOptions(self, 'v|version e|eval=? p|print=?', {
      stop: true,
      status: 9,
      // These only affect how JavaScript runs, and none does.
      inert: `max-old-space-size|max_old_space_size= enable-source-maps expose-gc no-warnings trace-warnings no-deprecation
      unhandled-rejections= openssl-legacy-provider experimental-modules experimental-specifier-resolution=
      r|require= import= trace-deprecation harmony use-openssl-ca dns-result-order=`,
    });
    if (has('v')) {
      yield* self.print(`v${self.env.get('NODE_VERSION') ?? '22.16.0'}\n`);
      return 0;
    }
    const isCode = has('e') || has('p');
    if (isCode || file === undefined || file === '-')
      return yield* standIn(self, { language: 'Node.js', name: isCode ? 'that code' : 'the prompt', text: '' });
    const text = textOf(self, file) ?? textOf(self, `${file}.js`) ?? textOf(self, `${file}/index.js`);
    if (text !== undefined) return yield* standIn(self, { language: 'Node.js', name: file, text });
    yield* self.printError(
      `node:internal/modules/cjs/loader:1215\n  throw err;\n  ^\n\nError: Cannot find module '${self.resolve(file)}'\n  code: 'MODULE_NOT_FOUND',\n  requireStack: []\n}\n`,
    );
    return 1;
  }),
);
