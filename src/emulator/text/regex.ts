import { checkSteps, limits, OverLimit, textLength } from '../sim/index.ts';

/*
 * Regular expressions from users. JavaScript's engine tries one way after the other, so `(a+)+$` takes practically
 * forever on a line of forty letters. Patterns with this risk run here instead: the search remembers the positions in
 * pattern and text that failed, so its time only grows with the length of the text (as in RE2's BitState).
 */

type Op =
  | { readonly kind: 'char'; readonly fits: (c: string) => boolean }
  | { readonly kind: 'check'; readonly holds: (text: string, at: number) => boolean }
  | { readonly kind: 'save'; readonly slot: number }
  /** The text of a group, once more. */
  | { readonly kind: 'again'; readonly group: number; readonly same: (a: string, b: string) => boolean }
  /** Continues at `first`; if that fails, at `second`. */
  | { kind: 'fork'; first: number; second: number }
  | { readonly kind: 'end' };

type Node =
  | { readonly kind: 'op'; readonly op: Op }
  | { readonly kind: 'row'; readonly parts: readonly Node[] }
  | { readonly kind: 'choice'; readonly parts: readonly Node[] }
  | { readonly kind: 'group'; readonly slot: number; readonly inner: Node }
  | { readonly kind: 'look'; readonly inner: Node; readonly wanted: boolean }
  | {
      readonly kind: 'repeat';
      readonly inner: Node;
      readonly min: number;
      readonly max: number;
      readonly lazy: boolean;
    };

/** The pattern needs a feature of JavaScript's engine, such as a named group. */
class Unknown extends Error {}

/** The most steps of a compiled pattern. Useful patterns have far fewer; `x{1000}{1000}` has a million. */
const MOST_OPS = 20_000;
/** Up to this length of the text, JavaScript's engine is fast enough for patterns without nested repetitions. */
const SHORT = 1_000;

/** The most states that a search with backreferences remembers: there they grow with a power of the text's length. */
const MOST_STATES = 200_000;

const isWord = (c: string | undefined): boolean => c !== undefined && /\w/.test(c);

class Parser {
  readonly #source: string;
  readonly #flags: string;
  #at = 0;
  groups = 0;
  /** Whether the pattern has nested repetitions, for which the time may double with each letter. */
  nested = false;
  repeats = 0;
  /** The groups that backreferences name. */
  readonly named: number[] = [];
  #looks = 0;

  constructor(source: string, flags: string) {
    this.#source = source;
    this.#flags = flags;
  }

  choice(): Node {
    const parts = [this.#row()];
    while (this.#take('|')) parts.push(this.#row());
    return parts.length === 1 ? (parts[0] as Node) : { kind: 'choice', parts };
  }

  #take(text: string): boolean {
    if (!this.#source.startsWith(text, this.#at)) return false;
    this.#at += text.length;
    return true;
  }

  #row(): Node {
    const parts: Node[] = [];
    while (this.#at < this.#source.length && !/[|)]/.test(this.#source.charAt(this.#at))) parts.push(this.#piece());
    return { kind: 'row', parts };
  }

  #piece(): Node {
    const before = this.repeats;
    const inner = this.#atom();
    const [all, , low, comma, high] =
      /^([*+?]|\{(\d+)(,?)(\d*)\})/.exec(this.#source.slice(this.#at, this.#at + 30)) ?? [];
    if (all === undefined) return inner;
    this.#at += all.length;
    const min = low === undefined ? Number(all === '+') : Number(low);
    const max = low === undefined ? (all === '?' ? 1 : Infinity) : high ? Number(high) : comma ? Infinity : min;
    if (max > 1) {
      if (this.repeats > before || this.#forks(inner)) this.nested = true;
      this.repeats++;
    }
    return { kind: 'repeat', inner, min, max, lazy: this.#take('?') };
  }

  /** Whether a part may match in several ways. */
  #forks(node: Node): boolean {
    if (node.kind === 'choice' || node.kind === 'repeat') return true;
    if (node.kind === 'row') return node.parts.some((part) => this.#forks(part));
    return node.kind === 'group' && this.#forks(node.inner);
  }

  #atom(): Node {
    const c = this.#source.charAt(this.#at);
    if (c === '(') return this.#group();
    if (c === '^' || c === '$') {
      this.#at++;
      const lines = this.#flags.includes('m');
      const edge = (text: string, at: number): boolean =>
        c === '^' ? at === 0 || (lines && text[at - 1] === '\n') : at === text.length || (lines && text[at] === '\n');
      return check(edge);
    }
    const [atom = ''] =
      /^(?:\\[bB]|\\u\{[0-9a-f]+\}|\\u[0-9a-f]{4}|\\x[0-9a-f]{2}|\\[pP]\{[^}]*\}|\\[^]|\[\^?\]|\[(?:\\[^]|[^\]\\])*\]|[^])/iu.exec(
        this.#source.slice(this.#at),
      ) ?? [];
    this.#at += atom.length;
    if (/^\\[bB]$/.test(atom)) {
      const wanted = atom === '\\b';
      return check((text, at) => (isWord(text[at - 1]) !== isWord(text[at])) === wanted);
    }
    if (/^\\[kc]/.test(atom)) throw new Unknown();
    if (/^\\[1-9]/.test(atom)) return this.#again(Number(atom[1]));
    return { kind: 'op', op: { kind: 'char', fits: this.#fits(atom) } };
  }

  #again(group: number): Node {
    if (this.#looks > 0 || /\d/.test(this.#source.charAt(this.#at))) throw new Unknown();
    this.named.push(group);
    const plain = (text: string): string => (this.#flags.includes('i') ? text.toLowerCase() : text);
    return { kind: 'op', op: { kind: 'again', group, same: (a, b) => plain(a) === plain(b) } };
  }

  #fits(atom: string): (c: string) => boolean {
    const known = new Map<string, boolean>();
    const one = new RegExp(`^(?:${atom})$`, this.#flags.replace(/[gymd]/g, ''));
    return (c) => {
      const before = known.get(c);
      if (before !== undefined) return before;
      const fits = one.test(c);
      known.set(c, fits);
      return fits;
    };
  }

  #group(): Node {
    const [open = ''] = /^\((?:\?(?:[:=!]|<[=!]|))?/.exec(this.#source.slice(this.#at, this.#at + 4)) ?? [];
    this.#at += open.length;
    if (open === '(?') throw new Unknown();
    const slot = open === '(' ? ++this.groups : 0;
    const looks = Number(/[=!]$/.test(open));
    this.#looks += looks;
    const inner = this.choice();
    this.#looks -= looks;
    if (!this.#take(')')) throw new Unknown();
    if (open === '(') return { kind: 'group', slot, inner };
    if (open === '(?:') return inner;
    const wanted = open.endsWith('=');
    if (!open.includes('<')) return { kind: 'look', inner, wanted };
    // Lookbehind is supported for a single character only, to check whether a word ends here.
    const only = inner.kind === 'row' && inner.parts.length === 1 ? inner.parts[0] : inner;
    if (only?.kind !== 'op' || only.op.kind !== 'char') throw new Unknown();
    const { fits } = only.op;
    return check((text, at) => (at > 0 && fits(text.charAt(at - 1))) === wanted);
  }
}

const check = (holds: (text: string, at: number) => boolean): Node => ({ kind: 'op', op: { kind: 'check', holds } });

function compile(node: Node, ops: Op[] = []): Op[] {
  if (ops.length > MOST_OPS) throw new SyntaxError('Regular expression too big');
  switch (node.kind) {
    case 'op':
      ops.push(node.op);
      break;
    case 'row':
      for (const part of node.parts) compile(part, ops);
      break;
    case 'group':
      ops.push({ kind: 'save', slot: 2 * node.slot });
      compile(node.inner, ops);
      ops.push({ kind: 'save', slot: 2 * node.slot + 1 });
      break;
    case 'look': {
      const inner = [...compile(node.inner), { kind: 'end' } as const];
      ops.push({ kind: 'check', holds: (text, at) => (find(inner, text, at, true) !== undefined) === node.wanted });
      break;
    }
    case 'choice': {
      const exits = node.parts.slice(0, -1).map((part) => {
        const fork = { kind: 'fork' as const, first: ops.length + 1, second: 0 };
        ops.push(fork);
        compile(part, ops);
        const exit = { kind: 'fork' as const, first: 0, second: 0 };
        ops.push(exit);
        fork.second = ops.length;
        return exit;
      });
      compile(node.parts.at(-1) as Node, ops);
      for (const exit of exits) exit.first = exit.second = ops.length;
      break;
    }
    case 'repeat':
      repeat(node, ops);
  }
  return ops;
}

function repeat({ inner, min, max, lazy }: Node & { kind: 'repeat' }, ops: Op[]): void {
  for (let i = 0; i < min; i++) compile(inner, ops);
  const forks: (Op & { kind: 'fork' })[] = [];
  const enter = (): void => {
    const fork = { kind: 'fork' as const, first: ops.length + 1, second: ops.length + 1 };
    forks.push(fork);
    ops.push(fork);
    compile(inner, ops);
  };
  if (max === Infinity) {
    const start = ops.length;
    enter();
    ops.push({ kind: 'fork', first: start, second: start });
  } else for (let i = min; i < max; i++) enter();
  for (const fork of forks) fork[lazy ? 'first' : 'second'] = ops.length;
}

/** How many operations take as long as one of the lab's steps. */
const OPS_PER_STEP = 8;

/** A copy that has room for an index. */
function grown(words: Uint32Array, index: number): Uint32Array<ArrayBuffer> {
  if (index * words.BYTES_PER_ELEMENT > limits.memory) throw new OverLimit('memory');
  const copy = new Uint32Array(2 * index);
  copy.set(words);
  return copy;
}

/**
 * The slots of the first match at or after `from`: start and end of the whole, then of each group.
 * @param work counts the operations
 */
function find(
  ops: readonly Op[],
  text: string,
  from: number,
  sticky: boolean,
  points = false,
  work = { ops: 0 },
): number[] | undefined {
  const words = Math.ceil(ops.length / 32);
  // A bit for each operation at each position.
  let seen = new Uint32Array(8 * words);
  // With backreferences, the same position may succeed after other texts in their groups.
  const named = ops.flatMap((op) => (op.kind === 'again' ? [2 * op.group, 2 * op.group + 1] : []));
  const states = new Set<string>();
  for (let start = from; start <= text.length; start++) {
    const slots: number[] = [start];
    // Alternatives that have not been tried: positions, and slots whose old values must be restored first.
    const open: (
      | readonly [op: number, at: number]
      | readonly [slot: number, old: number | undefined, restore: true]
    )[] = [[0, start]];
    for (let next = open.pop(); next; next = open.pop()) {
      if (next.length === 3) {
        slots[next[0]] = next[1] as number;
        continue;
      }
      let [pc, at] = next;
      for (;;) {
        const op = ops[pc] as Op;
        checkSteps(++work.ops / OPS_PER_STEP);
        if (open.length > limits.steps) throw new OverLimit('memory');
        if (named.length === 0) {
          const [word, bit] = [(at - from) * words + (pc >> 5), 1 << (pc & 31)];
          if (word >= seen.length) seen = grown(seen, word);
          if ((seen[word]! & bit) !== 0) break;
          seen[word]! |= bit;
        } else if (op.kind === 'fork') {
          const state = [pc, at, ...named.map((slot) => slots[slot])].join();
          if (states.has(state)) break;
          if (states.add(state).size > MOST_STATES) throw new OverLimit('steps');
        }
        if (op.kind === 'end') {
          slots[1] = at;
          return slots;
        }
        if (op.kind === 'char') {
          const c = points ? String.fromCodePoint(text.codePointAt(at) ?? 0) : text.charAt(at);
          if (at >= text.length || !op.fits(c)) break;
          at += c.length;
        } else if (op.kind === 'check') {
          if (!op.holds(text, at)) break;
        } else if (op.kind === 'again') {
          const before = text.slice(slots[2 * op.group], slots[2 * op.group + 1] ?? 0);
          if (!op.same(before, text.slice(at, at + before.length))) break;
          at += before.length;
        } else if (op.kind === 'save') {
          open.push([op.slot, slots[op.slot], true]);
          slots[op.slot] = at;
        } else {
          if (op.second !== op.first) open.push([op.second, at]);
          pc = op.first;
          continue;
        }
        pc++;
      }
    }
    if (sticky) return undefined;
  }
  return undefined;
}

/**
 * A regular expression from a user. It gives the same results as `RegExp`, in a time that only grows with the length of
 * the text. Patterns with backreferences run in JavaScript's engine, unless they have nested repetitions: then a search
 * takes longer, and throws OverLimit past MOST_STATES.
 */
export class TypedRegExp extends RegExp {
  #ops: readonly Op[] | undefined;
  #groups = 0;
  #nested = false;
  /** Whether a match can only begin at the start of the text. */
  #anchored = false;
  #work = { ops: 0 };

  /** @throws SyntaxError as `RegExp` does, and for a pattern that is too big */
  constructor(source: string | RegExp, flags?: string) {
    super(source, flags);
    const parser = new Parser(this.source, this.flags);
    try {
      const tree = parser.choice();
      this.#anchored = tree.kind === 'row' && this.source.startsWith('^') && !this.multiline;
      const isOurs = parser.named.every((group) => parser.nested && group <= parser.groups);
      if (parser.repeats > 0 && isOurs) this.#ops = [...compile(tree), { kind: 'end' }];
    } catch (error) {
      if (!(error instanceof Unknown)) throw error;
    }
    this.#groups = parser.groups;
    this.#nested = parser.nested;
  }

  /** The lab's steps that the latest search took. JavaScript's engine only gets searches that take hardly any. */
  get steps(): number {
    return Math.floor(this.#work.ops / OPS_PER_STEP);
  }

  /**
   * Like `String.replace`, which would collect millions of matches before it replaces the first.
   * @throws OverLimit as soon as the result is too long
   */
  replaceIn(text: string, replacementOf: (match: RegExpExecArray) => string): string {
    const { global, unicode } = this;
    const parts: string[] = [];
    let [length, end] = [0, 0];
    this.lastIndex = 0;
    for (let match = this.exec(text); match; match = global ? this.exec(text) : null) {
      const part = text.slice(end, match.index) + replacementOf(match);
      length = textLength(length + part.length);
      parts.push(part);
      end = match.index + match[0].length;
      if (match[0] === '') this.lastIndex = end + (unicode && text.codePointAt(end)! > 0xffff ? 2 : 1);
    }
    return parts.join('') + text.slice(end);
  }

  override exec(text: string): RegExpExecArray | null {
    this.#work = { ops: 0 };
    if (!this.#ops || (!this.#nested && text.length <= SHORT)) return super.exec(text);
    const moves = this.global || this.sticky;
    const found = find(
      this.#ops,
      text,
      moves ? this.lastIndex : 0,
      this.sticky || this.#anchored,
      this.unicode,
      this.#work,
    );
    if (moves) this.lastIndex = found?.[1] ?? 0;
    if (!found) return null;
    const part = (n: number): string | undefined =>
      found[2 * n + 1] === undefined ? undefined : text.slice(found[2 * n], found[2 * n + 1]);
    const parts = Array.from({ length: this.#groups + 1 }, (_, n) => part(n));
    return Object.assign(parts, { index: found[0], input: text, groups: undefined }) as unknown as RegExpExecArray;
  }
}
