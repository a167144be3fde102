/* Python's syntax trees, for the language features that small programs of tutorials use. */

export interface Parameter {
  readonly name: string;
  readonly usual?: Node | undefined;
  /** `*args`, `**named`. */
  readonly star?: string | undefined;
}

export interface Argument {
  readonly name?: string | undefined;
  readonly star?: string | undefined;
  readonly value: Node;
}

export interface Clause {
  readonly target: Node;
  readonly of: Node;
  readonly tests: readonly Node[];
}

/** A part of an f-string that is an expression. */
export interface Field {
  readonly value: Node;
  /** `r` in `{x!r}`. */
  readonly conversion: string;
  readonly format: string;
}

export type Node =
  | { readonly k: 'constant'; readonly value: null | boolean | number | bigint | string }
  | { readonly k: 'float'; readonly value: number }
  | { readonly k: 'bytes'; readonly value: string }
  | { readonly k: 'text'; readonly parts: readonly (string | Field)[] }
  | { readonly k: 'name'; readonly name: string }
  | { readonly k: 'list' | 'tuple' | 'set'; readonly items: readonly Node[] }
  | { readonly k: 'star'; readonly of: Node }
  | { readonly k: 'dict'; readonly pairs: readonly (readonly [key: Node | undefined, value: Node])[] }
  | { readonly k: 'unary'; readonly op: string; readonly of: Node }
  | { readonly k: 'binary'; readonly op: string; readonly left: Node; readonly right: Node }
  | { readonly k: 'logic'; readonly op: string; readonly left: Node; readonly right: Node }
  | { readonly k: 'compare'; readonly first: Node; readonly rest: readonly (readonly [op: string, with_: Node])[] }
  | { readonly k: 'attribute'; readonly of: Node; readonly name: string }
  | { readonly k: 'item'; readonly of: Node; readonly at: Node }
  | { readonly k: 'slice'; readonly ends: readonly (Node | undefined)[] }
  | { readonly k: 'call'; readonly of: Node; readonly args: readonly Argument[] }
  | { readonly k: 'choice'; readonly test: Node; readonly yes: Node; readonly no: Node }
  | { readonly k: 'lambda'; readonly parameters: readonly Parameter[]; readonly body: Node }
  | {
      readonly k: 'comprehension';
      readonly make: 'list' | 'set' | 'dict';
      readonly key?: Node | undefined;
      readonly value: Node;
      readonly clauses: readonly Clause[];
    };

export interface Handler {
  readonly types: Node | undefined;
  readonly name: string | undefined;
  readonly body: Block;
}

type Kind =
  | { readonly s: 'expression' | 'return'; readonly value: Node }
  | { readonly s: 'assign'; readonly targets: readonly Node[]; readonly value: Node }
  | { readonly s: 'augment'; readonly target: Node; readonly op: string; readonly value: Node }
  | { readonly s: 'raise'; readonly value: Node | undefined }
  | { readonly s: 'assert'; readonly value: Node }
  | { readonly s: 'delete'; readonly value: Node }
  | { readonly s: 'pass' | 'break' | 'continue' }
  | { readonly s: 'global'; readonly names: readonly string[] }
  | { readonly s: 'if'; readonly branches: readonly (readonly [test: Node, body: Block])[]; readonly otherwise: Block }
  | { readonly s: 'while'; readonly test: Node; readonly body: Block; readonly otherwise: Block }
  | { readonly s: 'for'; readonly target: Node; readonly of: Node; readonly body: Block; readonly otherwise: Block }
  | {
      readonly s: 'try';
      readonly body: Block;
      readonly handlers: readonly Handler[];
      readonly otherwise: Block;
      readonly last: Block;
    }
  | { readonly s: 'with'; readonly items: readonly (readonly [Node, Node | undefined])[]; readonly body: Block }
  | {
      readonly s: 'def';
      readonly name: string;
      readonly parameters: readonly Parameter[];
      readonly body: Block;
      readonly decorators: readonly Node[];
    }
  | {
      readonly s: 'class';
      readonly name: string;
      readonly bases: readonly Node[];
      readonly body: Block;
      readonly decorators: readonly Node[];
    }
  | { readonly s: 'import'; readonly names: readonly (readonly [module: string, as: string | undefined])[] }
  | { readonly s: 'from'; readonly module: string; readonly names: readonly (readonly [name: string, as: string])[] };

export type Statement = Kind & { readonly line: number };
export type Block = readonly Statement[];

/** The program uses Python features that are not supported: a stand-in runs in its place. */
export class Unsupported extends Error {}

/** Invalid Python code. */
export class BadSyntax extends Error {
  readonly line: number;

  constructor(message: string, line: number) {
    super(message);
    this.line = line;
  }
}
