import { hostNamePattern, isAddress } from './added-hosts.ts';
import { hasFields, ifGiven, isNumber, isPlain, isText, isTruth, isWhole, type Check } from './checks.ts';
import { isImageName, isOwnImage } from './own-images.ts';
import type { Input, ScriptLine } from './port.ts';

/* Checks every field of a script's lines, because a script may come from anywhere. */

const pair: Check = (value) => Array.isArray(value) && value.length === 2 && value.every(isText);
const oneWay = ifGiven(isTruth);
/** A terminal's rows and columns. */
const cells = isWhole(1, 1_000);
const signal: Check = (value) => value === 'SIGINT' || value === 'SIGTERM' || value === 'SIGKILL';
/** Upper limits for a link's latency and a clock's skew. */
const [minute, decade] = [60_000_000, 315_360_000_000_000];

const fields: { readonly [K in Input['type']]: Readonly<Record<string, Check>> } = {
  'terminal.open': { terminal: isText, host: isText, cols: cells, rows: cells },
  'terminal.input': { terminal: isText, data: isText },
  'terminal.resize': { terminal: isText, cols: cells, rows: cells },
  'terminal.close': { terminal: isText },
  exec: { id: isText, host: isText, command: isText, terminal: ifGiven(hasFields({ cols: cells, rows: cells })) },
  'exec.signal': { id: isText, signal },
  'file.write': { host: isText, path: isText, content: isText },
  'host.add': {
    host: (value) => isText(value) && hostNamePattern.test(value),
    address: (value) => isText(value) && isAddress(value),
  },
  'image.define': { image: isImageName, behavior: isOwnImage },
  power: { host: isText, on: isTruth },
  engine: { host: isText, running: isTruth },
  link: { between: pair, cut: isTruth, oneWay },
  'link.quality': {
    between: pair,
    latency: isWhole(0, minute),
    loss: isNumber(0, 1),
    mtu: ifGiven(isWhole(576, 9_000)),
    oneWay,
  },
  disk: { host: isText, full: isTruth },
  clock: { host: isText, skew: isWhole(-decade, decade) },
  registry: { reachable: isTruth, slowness: isNumber(1, 1_000) },
  request: { id: isText, url: isText, form: ifGiven(isText), preview: ifGiven(isTruth) },
  traffic: {
    hosts: (value) => Array.isArray(value) && value.every(isText),
    port: isWhole(1, 65_535),
    expect: isText,
    caFile: ifGiven(isText),
  },
  mark: { name: isText },
};

/** Whether a value is an input with all fields in range. Whether its host or terminal exists is not checked. */
export function isInput(value: unknown): value is Input {
  const type = isPlain(value) ? String(value['type']) : '';
  return Object.hasOwn(fields, type) && hasFields(fields[type as Input['type']])(value);
}

/** The first mistake in an input that a person wrote, including unknown fields; undefined where it is valid. */
export function inputProblem(input: Readonly<Record<string, unknown>>): string | undefined {
  const type = String(input['type']);
  if (!Object.hasOwn(fields, type)) return `there is no type ${JSON.stringify(type)}`;
  const known = fields[type as Input['type']];
  const unknown = Object.keys(input).find((name) => name !== 'type' && !Object.hasOwn(known, name));
  if (unknown !== undefined) return `it has no field ${JSON.stringify(unknown)}`;
  const wrong = Object.entries(known).find(([name, check]) => !check(input[name]))?.[0];
  return wrong === undefined
    ? undefined
    : `its ${JSON.stringify(wrong)} is ${wrong in input ? 'out of range' : 'missing'}`;
}

/** Whether a value is a line of a script. */
export const isLine = (value: unknown): value is ScriptLine =>
  isPlain(value) && Number.isSafeInteger(value['at']) && isInput(value['input']);
