import { checkAhead, LONGEST_KEY, signAt } from './ahead.ts';
import { isBreak, type Source } from './source.ts';
import { handlesOf, readDirective, readName, readTag, type Directive } from './tags.ts';
import { blockText, isDivider, plainText, quotedText, type Written } from './texts.ts';
import type { Anchor, Leaf, List, Pairs, Tree } from './tree.ts';

/**
 * The deepest nesting of collections. The client accepts 10,000 levels, for which the stack of a browser is too small.
 */
export const DEEPEST = 200;

/** `&name` and `!tag` before a node. */
interface Marks {
  readonly at: number;
  readonly anchor: Anchor | undefined;
  readonly tag: string | undefined;
}

/** Combines the marks of two lines; undefined if both have the same kind. */
function together(first: Marks | undefined, second: Marks | undefined): Marks | undefined {
  if (!first || !second) return first ?? second;
  if ((first.anchor && second.anchor) || (first.tag !== undefined && second.tag !== undefined)) return undefined;
  return { at: first.at, anchor: first.anchor ?? second.anchor, tag: first.tag ?? second.tag };
}

/** The collection that a value belongs to. The dashes of a list may be directly below the key whose value it is. */
type Owner = 'document' | 'map' | 'list' | 'list below its key';

/** Reads the first document of a text; undefined if it has none. Throws YamlError. */
export const readTree = (source: Source): Tree | undefined => new Reader(source).document();

/**
 * A recursive descent parser with a method for each kind of node. The column ends a collection without brackets; it is
 * passed on as `outer`. `ahead.ts` finds the client's error for nodes in a wrong position.
 */
class Reader {
  readonly #source: Source;
  readonly #text: string;
  readonly #anchors = new Map<string, Anchor>();
  #handles: ReadonlyMap<string, string> = new Map();
  #at = 0;
  #lineStart = 0;
  #depth = 0;
  #brackets = 0;
  /** The start of the last node that becomes a key if a colon follows. */
  #key = -1;

  constructor(source: Source) {
    this.#source = source;
    this.#text = source.text;
  }

  document(): Tree | undefined {
    const directives: Directive[] = [];
    this.#gap(true);
    while (this.#text[this.#at] === '%' && this.#column === 0) {
      const directive = readDirective(this.#source, this.#at);
      directives.push(directive);
      this.#at = directive.end;
      this.#gap(true);
    }
    this.#handles = handlesOf(this.#source, directives);
    const isMarked = this.#text[this.#at] === '-' && this.#isOver;
    if (isMarked) this.#at += 3;
    else if (directives.length > 0) this.#refuse('did not find expected <document start>', this.#at, -1, false);
    else if (this.#at === this.#text.length) return undefined;
    else if (this.#isOver) this.#refuse('did not find expected node content', this.#at, -1);
    const tree = this.#value(-1, 'document', !isMarked);
    this.#gap(false);
    this.#checkAhead(-1, this.#at);
    this.#source.reach(this.#at);
    return tree;
  }

  get #column(): number {
    return this.#at - this.#lineStart;
  }

  #sign(): string {
    return signAt(this.#text, this.#at);
  }

  /** Whether the document ends here. */
  get #isOver(): boolean {
    if (this.#at === this.#text.length) return true;
    return this.#column === 0 && (this.#text[this.#at] === '%' || isDivider(this.#text, this.#at));
  }

  /** Whether only blanks precede this position on its line. */
  get #startsLine(): boolean {
    for (let at = this.#lineStart; at < this.#at; at++)
      if (this.#text[at] !== ' ' && this.#text[at] !== '\t') return false;
    return true;
  }

  /** Whether a collection in a column has ended. */
  #isLeftOf(column: number): boolean {
    return this.#isOver || (this.#column < column && this.#startsLine);
  }

  /**
   * Skips blanks, comments and line breaks. Returns whether a new line began. Throws for tabs that indent.
   *
   * @param mayOpen whether a collection without brackets may begin here, as on each new line
   */
  #gap(mayOpen: boolean): boolean {
    let isNewLine = false;
    for (; ; this.#at++) {
      if (this.#text[this.#at] === '#') this.#at = this.#source.lineEnd(this.#at);
      const c = this.#text[this.#at];
      if (isBreak(c)) {
        this.#lineStart = this.#at + 1;
        isNewLine = true;
      } else if (c === '\t' && this.#brackets === 0 && (mayOpen || isNewLine))
        throw this.#source.misspelt('found character that cannot start any token', this.#at);
      else if (c !== ' ' && c !== '\t') return isNewLine;
    }
  }

  /** Throws the error for a node in a wrong position, in a collection that begins at `begin`. */
  #refuse(words: string, begin: number, outer: number, mayOpen?: boolean): never {
    this.#checkAhead(outer, begin, mayOpen);
    throw this.#source.misplaced(words, begin, this.#at);
  }

  #checkAhead(outer: number, begin: number, mayOpen = this.#startsLine || this.#key === this.#at): void {
    const key = checkAhead(this.#source, {
      at: this.#at,
      lineStart: this.#lineStart,
      outer,
      brackets: this.#brackets,
      key: this.#key >= this.#lineStart && this.#key < this.#at ? this.#key : -1,
      mayOpen: mayOpen && this.#brackets === 0,
    });
    if (key < 0 || this.#brackets > 0) return;
    const isOwn = key - this.#lineStart === outer;
    throw this.#source.misplaced('did not find expected key', isOwn ? begin : key, this.#at);
  }

  /** Adds the marks before a node to it. */
  #marked<T extends Tree>(node: T, marks: Marks | undefined): T {
    if (marks?.tag !== undefined) node.tag = marks.tag;
    if (marks?.anchor) marks.anchor.tree = node;
    return node;
  }

  #nothing(marks?: Marks): Leaf {
    return this.#marked({ kind: 'text', at: marks?.at ?? this.#at, text: '', isPlain: true }, marks);
  }

  #deeper(): void {
    if (++this.#depth > DEEPEST) throw this.#source.unplaced(`exceeded max depth of ${DEEPEST}`, this.#at, 'depth');
  }

  /**
   * Reads the value after a key, a dash, a question mark or the start of the document.
   *
   * @param outer the column of the collection that it belongs to
   * @param mayOpen whether a collection without brackets may begin on this line
   */
  #value(outer: number, owner: Owner, mayOpen: boolean): Tree {
    const isNewLine = this.#gap(mayOpen);
    return this.#node(outer, owner, mayOpen || isNewLine, isNewLine);
  }

  /** Reads a node after its gap. `before` are its marks on earlier lines. */
  #node(outer: number, owner: Owner, mayOpen: boolean, isNewLine: boolean, before?: Marks): Tree {
    const column = this.#column;
    const sign = this.#sign();
    if (this.#isOver || (isNewLine && column < outer)) return this.#nothing(before);
    if (isNewLine && column === outer) {
      const isEntry = sign === '-' && owner !== 'map';
      const isKey = sign !== '-' && !'|>,]}'.includes(this.#text[this.#at] as string);
      if (isKey && owner === 'list') this.#refuse('did not find expected node content', this.#at, outer);
      if (isEntry || isKey) return this.#nothing(before);
    }
    if (mayOpen && sign === '-') return this.#list(column === outer, before);
    if (mayOpen && sign === '?') return this.#map(this.#at, before);
    // The colon begins a map, but the key is missing.
    if (sign !== '') this.#refuse('did not find expected key', this.#at, mayOpen ? column : outer, mayOpen);

    const [begin, lineStart] = [this.#at, this.#lineStart];
    if (mayOpen) this.#key = begin;
    const marks = this.#marks();
    const all = together(before, marks);
    if (marks && all && this.#gap(false)) return this.#node(outer, owner, true, true, all);
    const node = this.#inline(outer, marks !== undefined);
    if (!node && !all) this.#refuse('did not find expected node content', this.#at, outer);
    if (mayOpen && this.#isKey(begin)) return this.#map(begin, before, this.#marked(node ?? this.#nothing(), marks));
    if (!before || (all && node?.kind !== 'alias')) return this.#marked(node ?? this.#nothing(), all);
    // Marks before an alias, or two marks of one kind: the second node is invalid.
    this.#backTo(begin, lineStart);
    return this.#nothing(before);
  }

  #backTo(at: number, lineStart: number): void {
    this.#at = at;
    this.#lineStart = lineStart;
  }

  /** Reads `&name` and `!tag`, with the blanks after them. */
  #marks(): Marks | undefined {
    const begin = this.#at;
    let anchor: Anchor | undefined;
    let tag: string | undefined;
    for (;;) {
      const c = this.#text[this.#at];
      if (c === '&' && !anchor) {
        const { name, end } = readName(this.#source, this.#at);
        anchor = {};
        this.#anchors.set(name, anchor);
        this.#at = end;
      } else if (c === '!' && tag === undefined) {
        const { handle, rest, end } = readTag(this.#source, this.#at);
        const start = this.#at;
        this.#at = end;
        const beginning = handle === '' ? '' : this.#handles.get(handle);
        if (beginning === undefined) this.#refuse('found undefined tag handle', start, -1);
        tag = beginning + rest;
      } else return this.#at === begin ? undefined : { at: begin, anchor, tag };
      this.#blanks();
    }
  }

  #blanks(): void {
    while (this.#text[this.#at] === ' ' || this.#text[this.#at] === '\t') this.#at++;
  }

  /** Whether a colon makes a key of the text since `begin`. Goes to the colon. */
  #isKey(begin: number): boolean {
    this.#blanks();
    return this.#sign() === ':' && this.#lineStart <= begin && this.#at - begin <= LONGEST_KEY;
  }

  /** Reads a node that may be part of a line. Undefined if none begins here. */
  #inline(outer: number, isMarked: boolean): Tree | undefined {
    const at = this.#at;
    const c = this.#text[at] as string;
    const inBrackets = this.#brackets > 0;
    if (this.#isOver || this.#sign() !== '' || isBreak(c)) return undefined;
    if (',]}%@`&!'.includes(c) || (inBrackets && '?:|>'.includes(c))) return undefined;
    if (c === '[') return this.#bracketedList(outer);
    if (c === '{') return this.#bracketedMap(outer);
    if (c === '*') return isMarked ? undefined : this.#alias(outer);
    const isQuoted = c === '"' || c === "'";
    const isBlock = c === '|' || c === '>';
    const written: Written = isQuoted
      ? quotedText(this.#source, at)
      : isBlock
        ? blockText(this.#source, at, outer)
        : plainText(this.#source, at, outer, inBrackets);
    this.#at = written.end;
    this.#lineStart = written.lineStart ?? this.#lineStart;
    return { kind: 'text', at, text: written.text, isPlain: !isQuoted && !isBlock };
  }

  #alias(outer: number): Tree {
    const at = this.#at;
    const { name, end } = readName(this.#source, at);
    const anchor = this.#anchors.get(name);
    if (!anchor) {
      this.#checkAhead(outer, at);
      this.#source.reach(at);
      throw this.#source.unplaced(`unknown anchor '${name}' referenced`, at);
    }
    this.#at = end;
    return { kind: 'alias', at, name, anchor };
  }

  #list(isBelowKey: boolean, marks: Marks | undefined): List {
    const begin = this.#at;
    const column = this.#column;
    const list = this.#marked<List>({ kind: 'list', at: begin, entries: [] }, marks);
    this.#deeper();
    do {
      this.#at++;
      list.entries.push(this.#value(column, isBelowKey ? 'list below its key' : 'list', true));
      this.#gap(false);
    } while (this.#column === column && this.#sign() === '-' && this.#startsLine && !this.#isOver);
    this.#depth--;
    if (!isBelowKey && !this.#isLeftOf(column)) this.#refuse("did not find expected '-' indicator", begin, column);
    return list;
  }

  /** Reads a map without brackets. `first` is its first key, which has already been read. */
  #map(begin: number, marks: Marks | undefined, first?: Tree): Pairs {
    const column = begin - this.#lineStart;
    const map = this.#marked<Pairs>({ kind: 'map', at: begin, pairs: [] }, marks);
    this.#deeper();
    for (let key = first; ; key = undefined) {
      const hasMark = !key && this.#sign() === '?';
      if (hasMark) {
        this.#at++;
        key = this.#value(column, 'map', true);
        this.#gap(false);
      } else key ??= this.#nextKey(begin, column);
      let value: Tree | undefined;
      if (!hasMark || (this.#column === column && this.#sign() === ':')) {
        this.#at++;
        this.#key = -1;
        value = this.#value(column, 'map', hasMark);
      }
      map.pairs.push([key, value ?? this.#nothing()]);
      this.#gap(false);
      if (this.#isLeftOf(column)) break;
      if (this.#column > column || !this.#startsLine) this.#refuse('did not find expected key', begin, column);
    }
    this.#depth--;
    return map;
  }

  /** Reads another key of the map that begins at `begin`. */
  #nextKey(begin: number, column: number): Tree {
    const [at, lineStart] = [this.#at, this.#lineStart];
    this.#key = at;
    const marks = this.#marks();
    // A key in brackets must end on its line, whatever it contains.
    if ('[{'.includes(this.#text[this.#at] ?? ' ')) this.#checkAhead(column, begin);
    const key = this.#inline(column, marks !== undefined);
    if ((!key && !marks) || !this.#isKey(at)) {
      this.#backTo(at, lineStart);
      this.#refuse('did not find expected key', begin, column);
    }
    return this.#marked(key ?? this.#nothing(), marks);
  }

  /** Reads a list or map in brackets; `entry` reads one entry. */
  #bracketed(outer: number, close: string, entry: () => void): void {
    const begin = this.#at++;
    this.#brackets++;
    this.#deeper();
    this.#gap(false);
    while (this.#text[this.#at] !== close) {
      entry();
      this.#gap(false);
      if (this.#text[this.#at] === ',') {
        this.#at++;
        this.#gap(false);
      } else if (this.#text[this.#at] !== close) this.#refuse(`did not find expected ',' or '${close}'`, begin, outer);
    }
    this.#at++;
    this.#depth--;
    this.#brackets--;
  }

  #bracketedMap(outer: number): Pairs {
    const map: Pairs = { kind: 'map', at: this.#at, pairs: [] };
    this.#bracketed(outer, '}', () => {
      const { key, value } = this.#entry(outer, '}');
      map.pairs.push([key, value ?? this.#nothing()]);
    });
    return map;
  }

  /** Reads a list in brackets. Entries with a colon or question mark are maps with one key. */
  #bracketedList(outer: number): List {
    const list: List = { kind: 'list', at: this.#at, entries: [] };
    this.#bracketed(outer, ']', () => {
      const at = this.#at;
      const { key, value } = this.#entry(outer, ']');
      list.entries.push(value ? { kind: 'map', at, pairs: [[key, value]] } : key);
    });
    return list;
  }

  /** Reads an entry between brackets: a node, or a key and its value. */
  #entry(outer: number, close: string): { key: Tree; value: Tree | undefined } {
    const begin = this.#at;
    const hasMark = this.#text[begin] === '?';
    if (hasMark) {
      this.#at++;
      this.#gap(false);
      if (close === ']' && ',]:'.includes(this.#text[this.#at] ?? ' ')) {
        // In a list, the client ignores the text after a question mark without a key.
        this.#at++;
        return { key: this.#nothing(), value: this.#nothing() };
      }
    }
    const key = this.#bracketedNode(outer, hasMark ? `:,${close}` : '');
    if (hasMark) this.#gap(false);
    else this.#blanks();
    const isKey = hasMark || (this.#lineStart <= begin && this.#at - begin <= LONGEST_KEY);
    if (this.#text[this.#at] !== ':' || !isKey) return { key, value: hasMark ? this.#nothing() : undefined };
    this.#at++;
    this.#gap(false);
    return { key, value: this.#bracketedNode(outer, `,${close}`) };
  }

  /** Reads a node between brackets. `ends` are the characters that may follow without a node. */
  #bracketedNode(outer: number, ends: string): Tree {
    const marks = this.#marks();
    this.#gap(false);
    const node = this.#inline(outer, marks !== undefined);
    if (!node && !marks && !ends.includes(this.#text[this.#at] ?? ' '))
      this.#refuse('did not find expected node content', this.#at, outer);
    return this.#marked(node ?? this.#nothing(), marks);
  }
}
