import { unquoted } from './constants.ts';
import type { Functions } from './functions.ts';
import { rangeOver } from './loops.ts';
import { readPipeline, type Known } from './pipelines.ts';
import { dollar, perform, type Run, type TemplateStep } from './run.ts';
import { printed, truth } from './values.ts';
import { Words, type Word } from './words.ts';

/** A block that has no `{{end}}` yet. The template itself is the outermost. */
interface Block {
  readonly kind: 'template' | 'define clause' | 'block clause' | 'if' | 'with' | 'range';
  readonly known: Known;
  /** The steps that are being read: those of the `{{else}}` case once `{{else}}` was read. */
  steps: TemplateStep[];
  /** The steps before `{{else}}`, once `{{else}}` was read. */
  first?: readonly TemplateStep[];
  /** Whether the block began with `{{else if …}}`, so that its `{{end}}` also ends the enclosing block. */
  readonly continues: boolean;
  /** Stores the steps of the finished block in the enclosing block, or as a defined template. */
  readonly close: (steps: readonly TemplateStep[], otherwise: readonly TemplateStep[]) => void;
}

/** The steps of a template and of those that it defines, by name. */
export type Defined = ReadonlyMap<string, readonly TemplateStep[]>;

/** Reads a template; throws TemplateError. */
export const build = (source: string, name: string, functions: Functions): Defined =>
  new Builder(source, name, functions).read();

/**
 * Steps that print only white space. A definition that consists of them does not replace an earlier one of the same
 * name.
 */
const blankSteps = new WeakSet<TemplateStep>();

class Builder {
  readonly #words: Words;
  readonly #name: string;
  readonly #defined = new Map<string, readonly TemplateStep[]>();
  readonly #open: Block[] = [];

  constructor(source: string, name: string, functions: Functions) {
    this.#words = new Words(source, name, functions);
    this.#name = name;
  }

  read(): Defined {
    this.#begin('template', [dollar], (steps) => this.#define(this.#name, steps));
    for (;;) {
      const text = this.#words.text();
      if (text !== '') {
        const write: TemplateStep = (run) => void (run.out += text);
        if (text.trim() === '') blankSteps.add(write);
        this.#block.steps.push(write);
      }
      if (this.#words.ended) break;
      this.#action(this.#words.look());
    }
    if (this.#open.length > 1) this.#words.fail('unexpected EOF');
    this.#close();
    return this.#defined;
  }

  /** The innermost block. */
  get #block(): Block {
    return this.#open.at(-1) as Block;
  }

  #begin(kind: Block['kind'], known: Known, close: Block['close'], continues = false): void {
    this.#open.push({ kind, known, steps: [], continues, close });
  }

  #close(): void {
    const { steps, first, continues, close } = this.#open.pop() as Block;
    close(first ?? steps, first ? steps : []);
    if (continues) this.#close();
  }

  #define(name: string, steps: readonly TemplateStep[]): void {
    const before = this.#defined.get(name);
    const blank = (all: readonly TemplateStep[]): boolean => all.every((step) => blankSteps.has(step));
    if (!before || blank(before)) this.#defined.set(name, steps);
    else if (!blank(steps)) this.#words.fail(`template: multiple definition of template ${JSON.stringify(name)}`);
  }

  #action(word: Word): void {
    const keyword = word.kind === 'keyword' ? word.text : '';
    switch (keyword) {
      case 'if':
      case 'with':
      case 'range':
        this.#words.take();
        return this.#condition(keyword, false);
      case 'else':
        this.#words.take();
        return this.#otherwise();
      case 'end':
        this.#words.take();
        this.#expectEnd('end');
        if (this.#open.length === 1) this.#words.fail('unexpected {{end}}');
        return this.#close();
      case 'break':
      case 'continue':
        this.#words.take();
        this.#expectEnd(`{{${keyword}}}`);
        if (!this.#inLoop()) this.#words.fail(`{{${keyword}}} outside {{range}}`);
        this.#block.steps.push(() => keyword);
        return;
      case 'template':
      case 'block':
        this.#words.take();
        return this.#invocation(keyword);
      case 'define':
        if (this.#open.length > 1) break;
        this.#words.take();
        return this.#definition();
    }
    const { variables, value } = readPipeline(this.#words, this.#block.known, 'command');
    this.#block.steps.push((run) => {
      const result = value(run);
      if (variables.length === 0) run.out += printed(result);
      return undefined;
    });
  }

  #expectEnd(where: string): void {
    const word = this.#words.take();
    if (word.kind !== 'end') this.#words.refuse(word, where);
  }

  #inLoop(): boolean {
    const around = this.#open.findLast(({ kind, first }) => kind.endsWith('clause') || (kind === 'range' && !first));
    return around?.kind === 'range';
  }

  #condition(kind: 'if' | 'with' | 'range', continues: boolean): void {
    const around = this.#block;
    const known = [...around.known];
    const pipeline = readPipeline(this.#words, known, kind);
    const close = (steps: readonly TemplateStep[], otherwise: readonly TemplateStep[]): void => {
      around.steps.push((run) => {
        const value = pipeline.value(run);
        if (kind === 'range') return rangeOver(run, value, pipeline, steps, otherwise);
        if (!truth(value)) return perform(run, otherwise);
        return kind === 'with' ? run.within(value, steps) : perform(run, steps);
      });
    };
    this.#begin(kind, known, close, continues);
  }

  #otherwise(): void {
    const words = this.#words;
    const next = words.look();
    const chained = next.kind === 'keyword' && (next.text === 'if' || next.text === 'with') ? next.text : undefined;
    if (!chained) this.#expectEnd('else');
    const block = this.#block;
    if (block.kind === 'template') words.fail('unexpected {{else}}');
    if (block.kind.endsWith('clause')) words.fail(`unexpected {{else}} in ${block.kind}`);
    if (block.first) words.fail('expected end; found {{else}}');
    if (chained && chained !== block.kind) words.refuse(next, 'input');
    block.first = block.steps;
    block.steps = [];
    if (!chained) return;
    words.take();
    this.#condition(chained, true);
  }

  /** The name of a defined template, in quotes. */
  #templateName(where: string): string {
    const word = this.#words.take();
    if (word.kind !== 'text') this.#words.refuse(word, where);
    return unquoted(word.text) ?? this.#words.fail('invalid syntax');
  }

  #definition(): void {
    const name = this.#templateName('define clause');
    this.#expectEnd('define clause');
    this.#begin('define clause', [dollar], (steps) => this.#define(name, steps));
  }

  /** `{{template "name" .}}`, or a block, which defines the template too. */
  #invocation(keyword: 'template' | 'block'): void {
    const where = `${keyword} clause` as const;
    const { at } = this.#words.look();
    const name = this.#templateName(where);
    const alone = keyword === 'template' && this.#words.look().kind === 'end';
    if (alone) this.#words.take();
    const around = this.#block;
    const pipeline = alone ? undefined : readPipeline(this.#words, around.known, where);
    const shown = `{{template ${JSON.stringify(name)}${pipeline ? ` ${pipeline.shown}` : ''}}}`;
    const invoke = (run: Run): undefined => {
      run.reach({ at, shown });
      const steps = run.stepsOf(name);
      run.invoke(name, steps, pipeline?.value(run));
    };
    if (where === 'template clause') around.steps.push(invoke);
    else
      this.#begin(where, [dollar], (steps) => {
        this.#define(name, steps);
        around.steps.push(invoke);
      });
  }
}
