import { unescape } from '../../bash/echo.ts';
import { program, readOptions } from '../shared/options.ts';
import { assign, evaluate } from './expressions.ts';
import { Files } from './files.ts';
import { parseAwk } from './parser.ts';
import { Records } from './records.ts';
import { runRules } from './rules.ts';
import type { Runtime } from './runtime.ts';
import { State } from './state.ts';
import { execute } from './statements.ts';

/** `awk` with the behaviour of mawk, which is Debian's. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'F|field-separator= v|assign= f|file=', { stop: true, status: 2 });
  const operands = [...options.operands];
  const files = options.values('f').map((path) => self.space.files.readFile(self.resolve(path)));
  const source = files.length > 0 ? files.join('\n') : operands.shift();
  if (source === undefined) {
    yield* self.printError('Usage: mawk [Options] [Program] [file ...]\n');
    return 2;
  }
  const { rules, functions } = parseAwk(source);
  const state = new State(self);
  const separator = options.value('F');
  if (separator !== undefined) state.set('FS', separator === 't' ? '\t' : unescape(separator).text);
  for (const assignment of options.values('v')) {
    const at = assignment.indexOf('=');
    state.set(assignment.slice(0, at), { input: unescape(assignment.slice(at + 1)).text });
  }
  const awk: Runtime = {
    self,
    functions,
    state,
    records: new Records(self, state, operands),
    files: new Files(self),
    evaluate: (e) => evaluate(awk, e),
    assign: (to, value) => assign(awk, to, value),
    execute: (stmt) => execute(awk, stmt),
  };
  return yield* runRules(awk, rules);
});
