import { shellQuote } from '../../text/quote.ts';
import { notEmulated } from '../flow.ts';
import { write } from '../io.ts';
import { alwaysOn, known, takeOptions, unknownOption } from '../options.ts';
import { readFlags, undeclared } from './flags.ts';
import type { Builtin } from './table.ts';

/** Options of `shopt` that describe what this shell always does. */
const fixedShopts = /^(checkwinsize|cmdhist|expand_aliases|histappend|inherit_errexit)$/;

export const options: Readonly<Record<string, Builtin>> = {
  *set(sh, args, io) {
    if (args.length === 0) {
      for (const name of sh.vars.names()) {
        const value = sh.vars.find(name)?.value;
        if (typeof value === 'string' && /^\w+$/.test(name)) yield* write(io, 1, `${name}=${shellQuote(value)}\n`);
      }
      return 0;
    }
    if (args.length === 1 && (args[0] === '-o' || args[0] === '+o')) {
      for (const name of [...known].sort())
        yield* write(io, 1, `${name.padEnd(15)}\t${sh.options.has(name) || alwaysOn.test(name) ? 'on' : 'off'}\n`);
      return 0;
    }
    const unknown = sh.flavour === 'bash' ? unknownOption(args) : undefined;
    if (unknown !== undefined) throw yield* undeclared('set', unknown);
    const { rest, ended } = takeOptions(sh, args);
    if (ended || rest.length > 0) sh.args = rest;
    return 0;
  },
  *shopt(sh, args, io) {
    const { flags, operands } = yield* readFlags('shopt', args, 'suq');
    let status = 0;
    for (const name of operands.length > 0 ? operands : ['without a name']) {
      if (fixedShopts.test(name) ? flags.has('u') : !/^(null|dot)glob$/.test(name)) throw notEmulated(`shopt ${name}`);
      const isOn = sh.options.has(name) || fixedShopts.test(name);
      if (flags.has('s')) sh.options.add(name);
      else if (flags.has('u')) sh.options.delete(name);
      else {
        if (!flags.has('q')) yield* write(io, 1, `${name.padEnd(15)}\t${isOn ? 'on' : 'off'}\n`);
        if (!isOn) status = 1;
      }
    }
    return status;
  },
  *getopts(sh, args) {
    const [spec = '', name = '', ...given] = args;
    const words = given.length > 0 ? given : sh.args;
    const index = Number(sh.vars.get('OPTIND') ?? 1);
    const offset = Number(sh.vars.get('__optoff') ?? 1);
    const word = words[index - 1];
    const stop = word === undefined || !/^-./.test(word);
    if (stop || word === '--') {
      if (word === '--') sh.vars.set('OPTIND', String(index + 1));
      sh.vars.set(name, '?');
      return 1;
    }
    const letter = word.charAt(offset);
    const at = spec.indexOf(letter, spec.startsWith(':') ? 1 : 0);
    const last = offset + 1 >= word.length;
    let next = last ? index + 1 : index;
    sh.vars.unset('OPTARG');
    sh.vars.set('__optoff', last ? '1' : String(offset + 1));
    let found = at >= 0 ? letter : '?';
    if (at >= 0 && spec[at + 1] === ':') {
      const value = last ? words[index] : word.slice(offset + 1);
      next = last ? index + 2 : index + 1;
      sh.vars.set('__optoff', '1');
      if (value === undefined) found = spec.startsWith(':') ? ':' : '?';
      else sh.vars.set('OPTARG', value);
    }
    if (found !== letter && spec.startsWith(':')) sh.vars.set('OPTARG', letter);
    sh.vars.set('OPTIND', String(next));
    sh.vars.set(name, found);
    return 0;
  },
};
