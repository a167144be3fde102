import {
  parse,
  type CommandExpansionPart,
  type ParameterExpansionPart,
  type ParameterOperation,
  type ProcessSubstitutionPart,
  type SimpleExpansionPart,
  type Word,
  type WordPart,
} from 'unbash';
import type { OpenFile } from '../host/index.ts';
import { listLength, type Co } from '../sim/index.ts';
import { isPattern, patternSource, wholePattern } from '../text/pattern.ts';
import { TypedRegExp } from '../text/regex.ts';
import { arithmetic } from './arithmetic.ts';
import { expandBraces } from './braces.ts';
import { Fields, patternOf, textOf, unquotedPieces, type Piece } from './fields.ts';
import { ShellError } from './flow.ts';
import { glob } from './glob.ts';
import { openTarget } from './io.ts';
import {
  addValues,
  computed,
  element,
  indirect,
  listOf,
  parameterNamed,
  remove,
  requireSet,
  slice,
  transform,
  type Parameter,
} from './parameter.ts';
import { fork, subshell } from './process.ts';
import type { Io, Shell } from './state.ts';

/** The cost of one field of a word. */
const FIELD_STEPS = 8;

/** Expands the words of a command: braces, tilde, parameters, substitutions, splitting, path names. */
export function* expandWords(sh: Shell, words: readonly Word[], io: Io): Co<string[]> {
  const out: string[] = [];
  for (const word of words) {
    const parts = word.parts;
    if (!parts && !/[~\\]/.test(word.text)) out.push(word.value);
    else if (sh.flavour === 'bash' && parts?.some((part) => part.type === 'BraceExpansion'))
      for (const text of expandBraces(word.text)) {
        // Parsing takes most of the time, and the words of a sequence need none.
        if (/^[\w./-]+$/.test(text)) append(out, [text]);
        else if (text !== '') append(out, yield* expandField(sh, wordOf(text), io));
      }
    else append(out, yield* expandField(sh, word, io));
  }
  return out;
}

/** Adds words to a list. Throws OverLimit if it gets too long. */
export function append(words: string[], more: readonly string[]): void {
  listLength(words.length + more.length);
  for (const word of more) words.push(word);
}

/** Parses a text as one word. */
function wordOf(text: string): Word {
  const command = parse(`: ${text}`).commands[0]?.command;
  const word = command?.type === 'Command' ? command.suffix[0] : undefined;
  if (word?.type !== 'Word') throw new ShellError(`${text}: bad substitution`);
  return word;
}

function* expandField(sh: Shell, word: Word, io: Io): Co<string[]> {
  const fields = new Fields(sh.vars.get('IFS') ?? ' \t\n');
  yield* expandInto(sh, word, io, fields);
  return fields.take().flatMap((pieces) => {
    const pattern = patternOf(pieces);
    sh.self.clock.budget.spend(FIELD_STEPS);
    sh.vars.heap.count(pattern);
    if (!isPattern(pattern) || sh.options.has('noglob')) return [textOf(pieces)];
    const found = glob(sh.self, pattern, sh.options.has('dotglob'));
    return found.length > 0 || sh.options.has('nullglob') ? found : [textOf(pieces)];
  });
}

/** Expands to one string, without splitting or path names: an assignment's value, a `case` word, a here-string. */
export function* expandText(sh: Shell, word: Word, io: Io, quoted = false): Co<string> {
  return textOf(yield* expandPieces(sh, word, io, quoted));
}

/** Expands to a pattern, in which quoted characters are literal. */
export function* expandPattern(sh: Shell, word: Word, io: Io): Co<string> {
  return patternOf(yield* expandPieces(sh, word, io));
}

export function* expandPieces(sh: Shell, word: Word, io: Io, quoted = false): Co<Piece[]> {
  const fields = new Fields(undefined);
  yield* expandInto(sh, word, io, fields, quoted);
  // Without splitting, several fields ("$@") are joined by blanks.
  return fields.take().flatMap((pieces, i) => (i > 0 ? [{ text: ' ', quoted: true }, ...pieces] : pieces));
}

/** Expands a word's parts into fields. */
export function* expandInto(sh: Shell, word: Word, io: Io, fields: Fields, quoted = false): Co<void> {
  if (!word.parts) return literal(sh, word.text, fields, quoted, true);
  for (const [i, part] of word.parts.entries()) yield* expandPart(sh, part, io, fields, quoted, i === 0);
}

function literal(sh: Shell, text: string, fields: Fields, quoted: boolean, first: boolean): void {
  const tilde = first && !quoted ? /^~([\w+-]*)(?=\/|$)/.exec(text) : null;
  const home = tilde && homeOf(sh, tilde[1] ?? '');
  if (tilde && home !== undefined && home !== null) fields.add(home, true);
  for (const piece of unquotedPieces(home ? text.slice(tilde[0].length) : text))
    fields.add(piece.text, piece.quoted || quoted);
}

function homeOf(sh: Shell, user: string): string | undefined {
  if (user === '') return sh.vars.get('HOME') ?? '/root';
  if (user === '+') return sh.vars.get('PWD');
  if (user === '-') return sh.vars.get('OLDPWD');
  if (user === 'root') return '/root';
  return sh.self.space.users.some((u) => u.name === user) ? `/home/${user}` : undefined;
}

/** Expands the parts of a here-document or of a double-quoted string: nothing is split. */
export function* expandQuoted(sh: Shell, parts: readonly WordPart[], io: Io): Co<string> {
  const fields = new Fields(undefined);
  for (const part of parts) yield* expandPart(sh, part, io, fields, true, false);
  return fields.take().map(textOf).join(' ');
}

function* expandPart(sh: Shell, part: WordPart, io: Io, fields: Fields, quoted: boolean, first: boolean): Co<void> {
  switch (part.type) {
    case 'Literal':
      if (quoted) fields.add(part.value, true);
      else literal(sh, part.text, fields, false, first);
      return;
    case 'SingleQuoted':
    case 'AnsiCQuoted':
      fields.add(part.value, true);
      return;
    case 'DoubleQuoted':
    case 'LocaleString':
      // "" expands to an empty field, but "$@" without parameters to no field.
      if (!part.parts.some((child) => /^\$(@|\{\w+\[@\]\}|\{@\})$/.test(child.text))) fields.add('', true);
      for (const child of part.parts) yield* expandPart(sh, child, io, fields, true, false);
      return;
    case 'SimpleExpansion':
    case 'ParameterExpansion':
      return yield* expandParameter(sh, part, io, fields, quoted);
    case 'CommandExpansion': {
      const text = yield* substitute(sh, part, io);
      if (quoted) fields.add(text, true);
      else fields.split(text);
      return;
    }
    case 'ArithmeticExpansion': {
      const inner = part.text.startsWith('$((') ? part.text.slice(3, -2) : part.text.slice(2, -1);
      const text = String(yield* calculate(sh, inner, io));
      if (quoted) fields.add(text, true);
      else fields.split(text);
      return;
    }
    case 'ProcessSubstitution':
      fields.add(yield* substituteProcess(sh, part, io), true);
      return;
    case 'Glob':
      if (part.kind === 'bracket' && part.parts.some((p) => p.type !== 'Literal')) {
        fields.add('[', false);
        for (const child of part.parts) yield* expandPart(sh, child, io, fields, quoted, false);
        fields.add(']', false);
      } else fields.add(part.text, quoted);
      return;
    case 'BraceExpansion':
      // Braces without a valid list are text: in `{1..$n}` only the parameter is expanded.
      if (/[$`]/.test(part.text) && !quoted) yield* expandInto(sh, wordOf(`\\${part.text}`), io, fields);
      else fields.add(part.text, quoted);
      return;
    case 'ExtendedGlob':
      fields.add(part.text, quoted);
  }
}

/** Removes an arithmetic expression's own quotes, but not those of the commands in it. */
function withoutQuotes(source: string): string {
  let depth = 0;
  return source.replace(/\$\(|[()"']/g, (token) => {
    if (token === '$(' || (token === '(' && depth > 0)) depth++;
    else if (token === ')' && depth > 0) depth--;
    return depth === 0 && /["']/.test(token) ? '' : token;
  });
}

/** Expands the parameters in an arithmetic expression and evaluates it. */
export function* calculate(sh: Shell, source: string, io: Io): Co<bigint> {
  const plain = !/[$`"'\\]/.test(source);
  const text = plain ? source : yield* expandText(sh, wordOf(`"${withoutQuotes(source)}"`), io);
  return arithmetic(text, sh, sh.options.has('nounset') ? 'error' : 'zero');
}

/** `$(commands)`: their output without trailing newlines. */
function* substitute(sh: Shell, part: CommandExpansionPart, io: Io): Co<string> {
  const script = part.script;
  if (!script) return '';
  const only = script.commands.length === 1 ? script.commands[0]?.command : undefined;
  if (only?.type === 'Command' && !only.name && only.prefix.length === 1) {
    const redirect = only.prefix[0];
    if (redirect?.type === 'Redirect' && redirect.operator === '<' && redirect.target) {
      const file = yield* openTarget(sh, yield* expandText(sh, redirect.target, io), 'r');
      return yield* drain(sh, file);
    }
  }
  const { reader, writer } = sh.self.pipe();
  const source = script.source ?? sh.source;
  const child = fork(sh, new Map([...io, [1, writer]]), (copy, files) => {
    copy.source = source;
    copy.substitutionDepth++;
    return copy.evaluate(script.commands, files);
  });
  writer.close();
  const text = yield* drain(sh, reader);
  const exit = yield* sh.self.wait(child);
  sh.substituted = exit.code;
  sh.status = exit.code;
  return text;
}

function* drain(sh: Shell, file: OpenFile): Co<string> {
  const text = yield* sh.self.readAll(file);
  file.close();
  return text.replace(/\n+$/, '');
}

/** `<(commands)`: the name of a file with their output, which is complete before the command starts. */
function* substituteProcess(sh: Shell, part: ProcessSubstitutionPart, io: Io): Co<string> {
  if (part.operator === '>') throw new ShellError('>(command) is not emulated');
  const { reader, writer } = sh.self.pipe();
  const child = subshell(
    sh,
    new Map([...io, [1, writer]]),
    part.script?.commands ?? [],
    part.script?.source ?? sh.source,
  );
  writer.close();
  const text = yield* sh.self.readAll(reader);
  reader.close();
  const path = `/tmp/.sh-${child.pid}`;
  sh.self.space.files.writeFile(path, text, { parents: true, mode: 0o600 });
  return path;
}

/** Expands `$x` or `${x…}` into fields. */
export function* expandParameter(
  sh: Shell,
  part: SimpleExpansionPart | ParameterExpansionPart,
  io: Io,
  fields: Fields,
  quoted: boolean,
): Co<void> {
  if (part.type === 'SimpleExpansion') {
    const target = parameterNamed(sh, part.text.slice(1));
    requireSet(sh, target);
    return addValues(sh, target, target.values, fields, quoted);
  }
  if (part.operation?.type === 'Unknown') throw new ShellError(`${part.text}: bad substitution`, 1, true);
  if (part.operation?.type === 'Names') {
    const prefix = part.parameter;
    const found = sh.vars.names().filter((name) => name.startsWith(prefix));
    return addValues(sh, listOf(found, part.operation.operator), found, fields, quoted);
  }
  let target = yield* parameterOf(sh, part, io);
  if (part.prefix === '!') {
    if (target.list) {
      const keys = sh.vars.elements(target.name).map(([key]) => key);
      return addValues(sh, target, keys, fields, quoted);
    }
    const name = target.values[0];
    if (name === undefined) throw new ShellError(`${part.parameter}: invalid indirect expansion`, 1, true);
    target = indirect(sh, name);
  }
  if (part.prefix === '#') {
    requireSet(sh, target);
    const length = target.list ? target.values.length : [...(target.values[0] ?? '')].length;
    return fields.add(String(length), quoted);
  }
  const operation = part.operation;
  if (operation?.type === 'Default') {
    const chosen = yield* alternative(sh, target, operation, io);
    if (chosen === 'value') return addValues(sh, target, target.values, fields, quoted);
    if (chosen) yield* expandOperand(sh, chosen, io, fields, quoted);
    return;
  }
  requireSet(sh, target);
  const values = operation ? yield* operate(sh, target, operation, io) : target.values;
  addValues(sh, target, values, fields, quoted);
}

function* expandOperand(sh: Shell, word: Word, io: Io, fields: Fields, quoted: boolean): Co<void> {
  if (quoted) fields.add(yield* expandText(sh, word, io, true), true);
  else if (word.parts) yield* expandInto(sh, word, io, fields);
  else fields.split(yield* expandText(sh, word, io));
}

function* parameterOf(sh: Shell, part: ParameterExpansionPart, io: Io): Co<Parameter> {
  const name = part.parameter;
  if (!part.index) return parameterNamed(sh, name);
  if (name === 'PIPESTATUS') return computed(name, sh.pipeStatus.map(String), part.index.text);
  if (name === 'BASH_SOURCE')
    return computed(
      name,
      [sh.sourced, sh.vars.get(name)].flatMap((path) => path || []),
      part.index.text,
    );
  if (name === 'FUNCNAME') return computed(name, [...sh.calls].reverse(), part.index.text);
  const key = part.index.text;
  if (key === '@' || key === '*')
    return listOf(
      sh.vars.elements(name).map(([, value]) => value),
      key,
      name,
    );
  return element(sh, name, yield* subscript(sh, name, part.index, io));
}

/** The key of a subscript: text for an associative array, else a number. */
export function* subscript(sh: Shell, name: string, index: Word, io: Io): Co<string> {
  if (sh.vars.find(name)?.associative) return yield* expandText(sh, index, io);
  return String(yield* calculate(sh, index.text, io));
}

type DefaultOperation = Extract<ParameterOperation, { type: 'Default' }>;

/** The result of `:-`, `:=`, `:?` and `:+`: the value, a word to expand, or nothing. */
function* alternative(
  sh: Shell,
  target: Parameter,
  operation: DefaultOperation,
  io: Io,
): Co<'value' | Word | undefined> {
  const colon = operation.operator.startsWith(':');
  const filled = target.set && (!colon || target.values.join(' ') !== '');
  const kind = operation.operator.replace(':', '');
  if (kind === '+') return filled ? operation.operand : undefined;
  if (filled) return 'value';
  if (kind === '-') return operation.operand;
  const text = yield* expandText(sh, operation.operand, io);
  if (kind === '?') {
    const message = text || (colon ? 'parameter null or not set' : 'parameter not set');
    throw new ShellError(`${target.name}: ${message}`, sh.flavour === 'bash' ? sh.unsetStatus : 2, true);
  }
  if (target.key !== undefined) sh.vars.setElement(target.name, target.key, text);
  else sh.vars.set(target.name, text);
  return operation.operand;
}

function* operate(sh: Shell, target: Parameter, operation: ParameterOperation, io: Io): Co<readonly string[]> {
  switch (operation.type) {
    case 'Remove': {
      const pattern = wholePattern(yield* expandPattern(sh, operation.operand, io));
      return target.values.map((value) => remove(sh, value, pattern, operation.operator));
    }
    case 'Replace': {
      const pattern = patternSource(yield* expandPattern(sh, operation.pattern, io));
      const replacement = yield* expandText(sh, operation.replacement, io);
      if (pattern === '' && !/[#%]/.test(operation.operator)) return target.values;
      const [head, tail] = [operation.operator === '/#' ? '^' : '', operation.operator === '/%' ? '$' : ''];
      const regex = new TypedRegExp(`${head}(?:${pattern})${tail}`, operation.operator === '//' ? 'gu' : 'u');
      return target.values.map((value) => regex.replaceIn(value, () => replacement));
    }
    case 'Slice': {
      const offset = Number(yield* calculate(sh, operation.offset.text, io));
      const length = operation.length && Number(yield* calculate(sh, operation.length.text, io));
      return slice(sh, target, offset, length);
    }
    case 'CaseModification': {
      const pattern = operation.operand ? yield* expandPattern(sh, operation.operand, io) : '?';
      const regex = wholePattern(pattern);
      const change = (c: string): string => (operation.operator.startsWith('^') ? c.toUpperCase() : c.toLowerCase());
      const all = operation.operator.length === 2;
      return target.values.map((value) =>
        [...value].map((c, i) => ((all || i === 0) && regex.test(c) ? change(c) : c)).join(''),
      );
    }
    case 'Transform':
      return target.values.map((value) => transform(value, operation.operand.text));
    default:
      return target.values;
  }
}
