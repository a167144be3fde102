import { classes } from '../../text/pattern.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

const named: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  '\\': '\\',
  f: '\f',
  v: '\v',
  a: '\x07',
  b: '\b',
};

/** The characters of a set such as `a-z`, `[:digit:]` or `\n`. */
function expandSet(spec: string): string[] {
  const out: string[] = [];
  for (let i = 0; i < spec.length; i++) {
    const named_ = /^\[:(\w+):\]/.exec(spec.slice(i));
    if (named_) {
      const members = new RegExp(`[${classes[named_[1] ?? ''] ?? ''}]`);
      for (let code = 0; code < 128; code++)
        if (members.test(String.fromCharCode(code))) out.push(String.fromCharCode(code));
      i += named_[0].length - 1;
      continue;
    }
    let c = spec.charAt(i);
    if (c === '\\') {
      const octal = /^[0-7]{1,3}/.exec(spec.slice(i + 1))?.[0];
      c = octal ? String.fromCharCode(parseInt(octal, 8)) : (named[spec.charAt(i + 1)] ?? spec.charAt(i + 1));
      i += octal ? octal.length : 1;
    }
    const end = spec[i + 2];
    if (spec[i + 1] === '-' && end !== undefined) {
      for (let code = c.charCodeAt(0); code <= end.charCodeAt(0); code++) out.push(String.fromCharCode(code));
      i += 2;
    } else out.push(c);
  }
  return out;
}

/** Replaces or removes characters. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'd|delete s|squeeze-repeats c|C|complement', { stop: true });
  const [first, second] = options.operands;
  if (first === undefined) throw new Failure("missing operand\nTry 'tr --help' for more information.");
  if (second === undefined && !options.has('d') && !options.has('s'))
    throw new Failure(
      `missing operand after ‘${first}’\nTwo strings must be given when translating.\nTry 'tr --help' for more information.`,
    );
  const complement = options.has('c');
  const from = expandSet(first);
  const members = new Set(from);
  const to = expandSet(second ?? '');
  const inFirst = (c: string): boolean => members.has(c) !== complement;
  const map = new Map(from.map((c, i) => [c, to[Math.min(i, to.length - 1)] ?? c]).reverse() as [string, string][]);
  const translate = (c: string): string => (complement ? (inFirst(c) ? (to.at(-1) ?? c) : c) : (map.get(c) ?? c));
  const squeezed = new Set(second === undefined ? from : to);
  let last = '';
  for (let data = yield* self.stdin.read(); data !== ''; data = yield* self.stdin.read()) {
    // A text that grows by one character at a time keeps each of them as an object of its own.
    const out: string[] = [];
    for (const c of data) {
      if (options.has('d')) {
        if (inFirst(c) || (options.has('s') && c === last && squeezed.has(c))) continue;
        out.push((last = c));
        continue;
      }
      const mapped = second === undefined ? c : translate(c);
      const squeezes = second === undefined ? inFirst(mapped) : squeezed.has(mapped);
      if (options.has('s') && mapped === last && squeezes) continue;
      last = mapped;
      out.push(mapped);
    }
    yield* self.print(out.join(''));
  }
  return 0;
});
