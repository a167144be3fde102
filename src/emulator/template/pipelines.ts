import { nothing, type Part } from './arguments.ts';
import { characterCode, numberOf, unquoted } from './constants.ts';
import { bracketed, constant, dot, fieldsOfPart, functionCall, path, variable } from './parts.ts';
import type { TemplatePosition, Run, Variable } from './run.ts';
import type { Word, Words } from './words.ts';

/** The variables that are visible at a position in a template, the newest last. */
export type Known = Variable[];

/** Stages separated by `|`, with the variables that receive the value, if any. */
export interface Pipeline extends TemplatePosition {
  readonly variables: readonly Variable[];
  /** Whether the variables existed before, as in `$x = 1`. */
  readonly assigns: boolean;
  readonly value: (run: Run) => unknown;
}

type Stage = readonly [Part, ...Part[]];

/** A pipeline that is being read. It may stand in brackets within another one. */
interface Open {
  /** The construct that contains the pipeline, for error messages. */
  readonly where: string;
  readonly at: number;
  readonly variables: readonly Variable[];
  readonly assigns: boolean;
  readonly stages: Stage[];
  /** The parts of the stage that is being read. */
  parts: Part[];
}

/** Reads a pipeline up to the end of the action. */
export function readPipeline(words: Words, known: Known, where: string): Pipeline {
  const outer: Open[] = [];
  let open = begin(words, known, where);
  for (;;) {
    const word = words.look();
    const sign = word.kind === 'sign' ? word.text : '';
    const fresh = open.parts.length === 0;
    if (word.kind === 'end' || sign === ')') {
      words.take();
      const pipeline = finish(words, open);
      const around = outer.pop();
      if (!around) return pipeline;
      around.parts.push(withFields(words, bracketed(pipeline, pipeline.value)));
      open = around;
    } else if (sign === '|' && !fresh) {
      words.take();
      nextStage(open);
    } else if (word.joined && !fresh) words.refuse(word, 'operand');
    else if (sign === '(') {
      words.take();
      outer.push(open);
      open = begin(words, known, 'parenthesized pipeline');
    } else open.parts.push(operand(words, known, fresh ? open.where : 'operand'));
  }
}

function nextStage(open: Open): void {
  const [head, ...rest] = open.parts;
  if (head) open.stages.push([head, ...rest]);
  open.parts = [];
}

/** The start of a pipeline, with the variables that it sets. */
function begin(words: Words, known: Known, where: string): Open {
  const { at } = words.look();
  const names: string[] = [];
  let sign = '';
  let used: Word | undefined;
  while (words.look().kind === 'variable' && !used && (sign === '' || sign === ',')) {
    const word = words.take();
    const next = words.look();
    if (next.kind === 'sign' && [':=', '=', ','].includes(next.text)) {
      sign = words.take().text;
      names.push(word.text);
      if (sign === ',') checkMore(words, where, names.length);
    } else used = word;
  }
  const assigns = sign === '=';
  const variables = names.map((name) => {
    const earlier = known.findLast((each) => each.name === name);
    return assigns && earlier ? earlier : { name, earlier };
  });
  known.push(...variables);
  return { where, at, variables, assigns, stages: [], parts: used ? [variableOf(words, known, used)] : [] };
}

/** Only `range` sets two variables. */
function checkMore(words: Words, where: string, count: number): void {
  if (where !== 'range' || count > 1) words.fail(`too many declarations in ${where}`);
  const { kind, text } = words.look();
  if (kind !== 'variable' && kind !== 'end' && text !== ')') words.fail('range can only initialize variables');
}

function variableOf(words: Words, known: Known, { text, at }: Word): Part {
  const found = known.findLast((each) => each.name === text);
  if (!found) return words.fail(`undefined variable ${JSON.stringify(text)}`);
  return variable(at, found, fieldNames(words));
}

/** The fields that follow without a blank, as in `$x.Spec.Name`. */
function fieldNames(words: Words): string[] {
  const names: string[] = [];
  for (let next = words.look(); next.kind === 'path' && next.joined; next = words.look())
    names.push(words.take().text.slice(1));
  return names;
}

function withFields(words: Words, part: Part): Part {
  const names = fieldNames(words);
  return names.length > 0 ? fieldsOfPart(part, names) : part;
}

/** Reads a part of a stage that is no pipeline in brackets. */
function operand(words: Words, known: Known, where: string): Part {
  const word = words.take();
  const { kind, text, at } = word;
  switch (kind) {
    case 'variable':
      return variableOf(words, known, word);
    case 'path':
      return path(at, [text.slice(1), ...fieldNames(words)]);
    case 'name':
      if (text === 'true' || text === 'false') return withoutFields(words, constant(at, text, text === 'true'));
      if (!words.isFunction(text)) return words.fail(`function ${JSON.stringify(text)} not defined`);
      return withFields(words, functionCall(at, text));
    case 'dot':
      return withoutFields(words, dot(at));
    case 'text': {
      const value = unquoted(text);
      return value === undefined ? words.fail('invalid syntax') : withoutFields(words, constant(at, text, value));
    }
    case 'number':
    case 'character': {
      const value = kind === 'number' ? numberOf(text) : characterCode(text);
      return typeof value === 'string' ? words.fail(value) : withoutFields(words, constant(at, text, value));
    }
    default:
      if (kind === 'keyword' && text === 'nil') return withoutFields(words, constant(at, text));
      return words.refuse(word, where);
  }
}

function withoutFields(words: Words, part: Part): Part {
  const next = words.look();
  if (next.kind === 'path' && next.joined) words.fail(`unexpected . after term ${JSON.stringify(part.shown)}`);
  return part;
}

function finish(words: Words, open: Open): Pipeline {
  nextStage(open);
  const { stages, variables, assigns, where, at } = open;
  if (stages.length === 0) words.fail(`missing value for ${where}`);
  const inert = stages.findIndex(([head], i) => i > 0 && head.inert);
  if (inert > 0) words.fail(`non executable command in pipeline stage ${inert + 1}`);
  const names = variables.map(({ name }) => name).join(', ');
  const shown = stages.map((stage) => stage.map((part) => part.shown).join(' ')).join(' | ');
  const pipeline: Pipeline = {
    at,
    shown: names === '' ? shown : `${names} ${assigns ? '=' : ':='} ${shown}`,
    variables,
    assigns,
    value: (run) => {
      run.reach(pipeline);
      // In a loop, the variables still have the values of the previous round.
      if (!assigns) variables.forEach((each) => run.forget(each));
      let value: unknown = nothing;
      for (const [head, ...rest] of stages) value = head.value(run, rest, value);
      for (const each of variables)
        if (assigns) run.assign(each, value);
        else run.declare(each, value);
      return value;
    },
  };
  return pipeline;
}
