import type { Program } from '../../host/index.ts';
import { helping } from './help.ts';
import { standIn, textOf } from './stand-in.ts';

/** There is no Node.js: this prints its version, and runs a stand-in for programs. */
export const main: Program = helping(function* (self) {
  const [file, ...rest] = self.argv.slice(1).filter((word) => !/^--(?!version$|eval$|print$)/.test(word));
  if (file === '--version' || file === '-v') {
    yield* self.print(`v${self.env.get('NODE_VERSION') ?? '22.16.0'}\n`);
    return 0;
  }
  if (file === undefined || file.startsWith('-'))
    return yield* standIn(self, { language: 'Node.js', name: rest.length > 0 ? 'that code' : 'the prompt', text: '' });
  const text = textOf(self, file) ?? textOf(self, `${file}.js`) ?? textOf(self, `${file}/index.js`);
  if (text !== undefined) return yield* standIn(self, { language: 'Node.js', name: file, text });
  yield* self.printError(
    `node:internal/modules/cjs/loader:1215\n  throw err;\n  ^\n\nError: Cannot find module '${self.resolve(file)}'\n  code: 'MODULE_NOT_FOUND',\n  requireStack: []\n}\n`,
  );
  return 1;
});
