import { Pattern, PatternError } from '../re2.ts';
import { signatures, unemulated } from './signatures.ts';
import { mistake, QueryError, tokensOf, type Token } from './tokens.ts';
import { compares, isSet, ranks, type Kind, type Matcher, type Matching, type Tree } from './tree.ts';

/*
 * Reads expressions of PromQL, as the Prometheus documentation describes the language ("Querying basics", "Operators").
 * What is not emulated is refused by its name.
 */

const aggregations = ['sum', 'avg', 'min', 'max', 'count', 'group', 'topk', 'bottomk'];
const otherAggregations = ['stddev', 'stdvar', 'quantile', 'count_values', 'limitk', 'limit_ratio'];
/** Operations may be nested this deep, to protect the stack. */
const DEEPEST = 100;

export function kindOf(tree: Tree): Kind {
  switch (tree.is) {
    case 'number':
      return 'scalar';
    case 'text':
      return 'string';
    case 'selector':
      return tree.range === undefined ? 'instant vector' : 'range vector';
    case 'call':
      return signatures[tree.name]?.gives ?? 'instant vector';
    case 'aggregate':
      return 'instant vector';
    case 'negative':
      return kindOf(tree.of);
    case 'binary':
      return kindOf(tree.left) === 'scalar' && kindOf(tree.right) === 'scalar' ? 'scalar' : 'instant vector';
  }
}

/** Reads an expression. Throws QueryError. */
export function parse(expression: string): Tree {
  return new Reader(expression).whole();
}

class Reader {
  readonly #expression: string;
  readonly #tokens: readonly Token[];
  #next = 0;
  #depth = 0;

  constructor(expression: string) {
    this.#expression = expression;
    this.#tokens = tokensOf(expression);
  }

  whole(): Tree {
    if (this.#ended()) throw this.#error('no expression found in input');
    const tree = this.#binary(1);
    if (!this.#ended()) throw this.#unexpected('');
    return tree;
  }

  #ended(): boolean {
    return this.#token.kind === 'end';
  }

  get #token(): Token {
    return this.#tokens[Math.min(this.#next, this.#tokens.length - 1)] as Token;
  }

  #error(words: string, at = this.#token.at): QueryError {
    return mistake(this.#expression, at, words);
  }

  #missing(what: string): QueryError {
    return new QueryError(`${what} not emulated by Swarmbox`);
  }

  #unexpected(where: string): QueryError {
    const { kind, text } = this.#token;
    const shown = { end: text, name: `identifier "${text}"`, number: `number "${text}"`, text: `string "${text}"` };
    return this.#error(`unexpected ${kind === 'sign' ? `"${text}"` : shown[kind]}${where && ` in ${where}`}`);
  }

  /** Takes a sign or a word if it is the next token. */
  #takes(text: string): boolean {
    const { kind } = this.#token;
    if ((kind !== 'sign' && kind !== 'name') || this.#token.text.toLowerCase() !== text) return false;
    this.#next++;
    return true;
  }

  #need(text: string, where: string): void {
    if (!this.#takes(text)) throw this.#unexpected(where);
  }

  #of(kind: Token['kind'], where: string): Token {
    const token = this.#token;
    if (token.kind !== kind) throw this.#unexpected(where);
    this.#next++;
    return token;
  }

  /** An operation whose operators bind at least as much as `least`. */
  #binary(least: number): Tree {
    if (++this.#depth > DEEPEST) throw this.#error('expression is nested too deeply');
    let left = this.#unary();
    for (;;) {
      const token = this.#token;
      const op = token.text.toLowerCase();
      const rank = token.kind === 'sign' || token.kind === 'name' ? Object.hasOwn(ranks, op) && ranks[op] : false;
      if (!rank || rank < least) break;
      this.#next++;
      const bool = this.#takes('bool');
      if (bool && !compares(op)) throw this.#error('bool modifier can only be used on comparison operators', token.at);
      const matching = this.#matching(op);
      if (/^fill(_left|_right)?$/i.test(this.#token.text) && this.#tokens[this.#next + 1]?.text === '(')
        throw this.#missing(`the modifier ${this.#token.text} is`);
      const right = this.#binary(op === '^' ? rank : rank + 1);
      left = this.#checked({ is: 'binary', op, bool, matching, left, right }, token.at);
    }
    this.#depth--;
    return left;
  }

  #checked(tree: Tree & { is: 'binary' }, at: number): Tree {
    const { left, right, op, bool } = tree;
    const kinds = [kindOf(left), kindOf(right)];
    if (kinds.some((kind) => kind === 'string' || kind === 'range vector'))
      throw this.#error('binary expression must contain only scalar and instant vector types', at);
    if (isSet(op) && kinds.includes('scalar'))
      throw this.#error(`set operator "${op}" not allowed in binary scalar expression`, at);
    if (compares(op) && !bool && kinds.every((kind) => kind === 'scalar'))
      throw this.#error('comparisons between scalars must use BOOL modifier', at);
    return tree;
  }

  #matching(op: string): Matching {
    const on = this.#takes('on') ? true : this.#takes('ignoring') ? false : undefined;
    const labels = on === undefined ? [] : this.#labels();
    const many = this.#takes('group_left') ? 'left' : this.#takes('group_right') ? 'right' : undefined;
    if (many === undefined) return { on, labels, group: undefined };
    if (isSet(op)) throw this.#error(`no grouping allowed for "${op}" operation`);
    return { on, labels, group: { many, labels: this.#token.text === '(' ? this.#labels() : [] } };
  }

  #labels(): string[] {
    this.#need('(', 'grouping opts');
    const labels: string[] = [];
    while (!this.#takes(')')) {
      labels.push(this.#label('grouping opts'));
      if (this.#token.text !== ')') this.#need(',', 'grouping opts');
    }
    return labels;
  }

  #unary(): Tree {
    const { at } = this.#token;
    if (this.#takes('+')) return this.#binary(6);
    if (!this.#takes('-')) return this.#afterwards(this.#primary());
    const of = this.#binary(6);
    if (!['scalar', 'instant vector'].includes(kindOf(of)))
      throw this.#error(
        `unary expression only allowed on expressions of type scalar or instant vector, got "${kindOf(of)}"`,
        at,
      );
    return of.is === 'number' ? { is: 'number', value: -of.value } : { is: 'negative', of };
  }

  /** The range and offset after a selector. */
  #afterwards(tree: Tree): Tree {
    let found = tree;
    for (;;) {
      const { at } = this.#token;
      if (this.#takes('[')) {
        const range = this.#duration('range');
        if (this.#token.text.startsWith(':')) throw this.#missing('subqueries such as [1h:5m] are');
        this.#need(']', 'range');
        if (found.is !== 'selector' || found.range !== undefined)
          throw this.#error('ranges only allowed for vector selectors', at);
        if (range <= 0) throw this.#error('duration must be greater than 0', at);
        found = { ...found, range };
      } else if (this.#takes('offset')) {
        const offset = this.#duration('offset');
        if (found.is !== 'selector') throw this.#error('offset modifier must be preceded by a selector', at);
        found = { ...found, offset };
      } else if (this.#token.text === '@' && this.#token.kind === 'sign') throw this.#missing('the modifier @ is');
      else if (this.#token.kind === 'name' && /^(anchored|smoothed)$/i.test(this.#token.text))
        throw this.#missing(`the modifier ${this.#token.text} is`);
      else return found;
    }
  }

  #primary(): Tree {
    const token = this.#token;
    if (token.kind === 'sign' && token.text === '{') return this.#selector(undefined);
    this.#next++;
    if (token.kind === 'number') return { is: 'number', value: token.value };
    if (token.kind === 'text') return { is: 'text', text: token.text };
    if (token.text === '(' && token.kind === 'sign') {
      const inner = this.#binary(1);
      this.#need(')', 'paren expression');
      return inner;
    }
    const name = token.text;
    const next = this.#token.text.toLowerCase();
    if (token.kind === 'name') {
      if ([...aggregations, ...otherAggregations].includes(name.toLowerCase()) && /^(\(|by|without)$/.test(next))
        return this.#aggregate(name.toLowerCase(), token.at);
      return next === '(' ? this.#call(name, token.at) : this.#selector(name);
    }
    this.#next--;
    throw this.#unexpected('');
  }

  #selector(name: string | undefined): Tree {
    const matchers: Matcher[] = name === undefined ? [] : [{ label: '__name__', op: '=', value: name }];
    const { at } = this.#token;
    if (this.#takes('{'))
      while (!this.#takes('}')) {
        matchers.push(this.#matcher());
        if (this.#token.text !== '}') this.#need(',', 'label matching');
      }
    const second = name === undefined ? undefined : matchers.slice(1).find(({ label }) => label === '__name__');
    if (second)
      throw this.#error(
        `metric name must not be set twice: "${name ?? ''}" or "${second.value}"`,
        at - (name?.length ?? 0),
      );
    if (matchers.every((matcher) => matches(matcher, '')))
      throw this.#error('vector selector must contain at least one non-empty matcher', at);
    return { is: 'selector', matchers, range: undefined, offset: 0 };
  }

  /** `label="value"`, or a metric name in quotes. */
  #matcher(): Matcher {
    const { kind, at } = this.#token;
    const label = this.#label('label matching');
    const op = (['=', '!=', '=~', '!~'] as const).find((sign) => this.#takes(sign));
    if (op === undefined) {
      if (kind === 'text') return { label: '__name__', op: '=', value: label };
      throw this.#unexpected('label matching');
    }
    const value = this.#of('text', 'label matching').text;
    try {
      return op.endsWith('~') ? { label, op, value, pattern: Pattern.asWritten(value) } : { label, op, value };
    } catch (error) {
      throw error instanceof PatternError ? this.#error(error.message, at) : error;
    }
  }

  /** A label's name, which may be in quotes. */
  #label(where: string): string {
    const { kind, text } = this.#token;
    return this.#of(kind === 'text' || /^(inf|nan)$/i.test(text) ? kind : 'name', where).text;
  }

  /** The seconds of a range or an offset. Prometheus also allows arithmetic here. */
  #duration(where: string): number {
    const sign = this.#takes('-') ? -1 : 1;
    if (sign > 0) this.#takes('+');
    const begins = /^(\(|step|range|m(in|ax)(_of)?)$/.test(this.#token.text);
    const value = begins ? 0 : this.#of('number', where).value;
    if (begins || (where === 'range' && /^[-+*/%^]$/.test(this.#token.text)))
      throw this.#missing('duration expressions such as [5m * 2] are');
    return sign * value;
  }

  #given(): Tree[] {
    this.#need('(', 'function call');
    const given: Tree[] = [];
    while (!this.#takes(')')) {
      given.push(this.#binary(1));
      if (this.#token.text !== ')') this.#need(',', 'function call');
    }
    return given;
  }

  #call(name: string, at: number): Tree {
    const signature = Object.hasOwn(signatures, name) ? signatures[name] : undefined;
    if (!signature) {
      if (unemulated.includes(name)) throw this.#missing(`the function ${name} is`);
      throw this.#error(`unknown function with name "${name}"`, at);
    }
    const given = this.#given();
    const { takes, least = takes.length } = signature;
    if (given.length < least || given.length > takes.length)
      throw this.#error(
        `expected ${least === takes.length ? '' : given.length < least ? 'at least ' : 'at most '}${given.length < least ? least : takes.length} argument(s) in call to "${name}", got ${given.length}`,
        at,
      );
    given.forEach((tree, i) => {
      if (kindOf(tree) !== takes[i])
        throw this.#error(`expected type ${takes[i] ?? ''} in call to function "${name}", got ${kindOf(tree)}`, at);
    });
    return { is: 'call', name, given };
  }

  #aggregate(name: string, at: number): Tree {
    if (otherAggregations.includes(name)) throw this.#missing(`the aggregation ${name} is`);
    const grouping = (): { labels: string[]; without: boolean } | undefined => {
      const without = this.#takes('without');
      return without || this.#takes('by') ? { labels: this.#labels(), without } : undefined;
    };
    const before = grouping();
    const given = this.#given();
    const { labels, without } = before ?? grouping() ?? { labels: [], without: false };
    const wanted = name.endsWith('k') ? 2 : 1;
    const of = given.at(-1);
    if (given.length !== wanted || !of)
      throw this.#error(
        `wrong number of arguments for aggregate expression provided, expected ${wanted}, got ${given.length}`,
        at,
      );
    if (kindOf(of) !== 'instant vector')
      throw this.#error(`expected type instant vector in aggregation expression, got ${kindOf(of)}`, at);
    return { is: 'aggregate', name, labels, without, count: wanted === 2 ? given[0] : undefined, of };
  }
}

/** Whether a label's value fits; '' is that of a missing label. Patterns match the whole value. */
export function matches({ op, value, pattern }: Matcher, label: string): boolean {
  const fits = pattern ? pattern.test(label) : label === value;
  return fits === (op === '=' || op === '=~');
}
