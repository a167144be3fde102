import { hostNamePattern, isAddress } from './added-hosts.ts';
import { diagramNames } from '../details/names.ts';
import { drillLimits } from '../drill/types.ts';
import { isPlain, isText } from './guards.ts';
import { imageSchema, isImageName } from './own-images.ts';
import type { Input, ScriptLine } from '../port.ts';
import {
  like,
  list,
  matching,
  mistakesIn,
  number,
  oneOf,
  optional,
  record,
  text,
  boolean,
  variants,
  whole,
  type Fields,
} from './schema.ts';

/* Checks every field of a script's lines, because a script may come from anywhere. */

const string = text();
const pair = like((value) => Array.isArray(value) && value.length === 2 && value.every(isText), 'two hosts');
const oneWay = optional(boolean);
/** A terminal's rows and columns. */
const cells = whole(1, 1_000);
/** Upper limits for a link's latency and a clock's skew. */
const [minute, decade] = [60_000_000, 315_360_000_000_000];

const drillSpan = optional(whole(0, drillLimits.span));
const drillEvents = list(
  record({
    title: record({ en: string, ko: string }),
    power: optional(record({ host: string, on: boolean })),
    losesDisk: optional(boolean),
    erasesDisk: optional(boolean),
    beforeBackupOf: optional(string),
    leak: optional(string),
    run: optional(string),
    isDeployment: optional(boolean),
    unmet: optional(record({ en: string, ko: string })),
    log: optional(boolean),
    quiet: optional(boolean),
    within: drillSpan,
    timeout: drillSpan,
    wait: drillSpan,
  }),
);

const fields: { readonly [K in Input['type']]: Fields } = {
  'terminal.open': { terminal: string, host: string, cols: cells, rows: cells },
  'terminal.input': { terminal: string, data: string },
  'terminal.resize': { terminal: string, cols: cells, rows: cells },
  'terminal.close': { terminal: string },
  exec: { id: string, host: string, command: string, terminal: optional(record({ cols: cells, rows: cells })) },
  'exec.signal': { id: string, signal: oneOf('SIGINT', 'SIGTERM', 'SIGKILL') },
  'file.write': { host: string, path: string, content: string },
  'host.add': {
    host: matching(hostNamePattern, 'the name of a host'),
    address: like((value) => isText(value) && isAddress(value), 'an IPv4 address'),
  },
  'image.define': { image: like(isImageName, 'the name of an image'), behavior: imageSchema },
  power: { host: string, on: boolean },
  engine: { host: string, running: boolean },
  link: { between: pair, cut: boolean, oneWay },
  'link.quality': {
    between: pair,
    latency: whole(0, minute),
    loss: number(0, 1),
    mtu: optional(whole(576, 9_000)),
    oneWay,
  },
  disk: { host: string, full: boolean },
  nic: { host: string, driver: matching(/^(virtio_net|vmxnet3)$/, 'virtio_net or vmxnet3') },
  clock: { host: string, skew: whole(-decade, decade) },
  skip: { span: whole(0, decade) },
  registry: { reachable: boolean, slowness: number(1, 1_000) },
  request: {
    id: string,
    url: string,
    form: optional(string),
    preview: optional(boolean),
    redirects: optional(boolean),
    language: optional(matching(/^[a-z]{2}$/, 'a language code')),
  },
  traffic: {
    hosts: list(string),
    port: whole(1, 65_535),
    expect: string,
    records: optional(string),
    caFile: optional(string),
  },
  visitors: {
    port: optional(whole(1, 65_535)),
    hosts: optional(list(string)),
    domain: optional(string),
    caFile: optional(string),
    manual: optional(boolean),
  },
  'drill.request': {},
  drill: {
    drill: record({
      port: whole(1, 65_535),
      expect: string,
      orders: string,
      before: drillEvents,
      events: drillEvents,
      each: optional(record({ except: optional(string) })),
      turn: optional(string),
      diagram: optional(oneOf(...diagramNames)),
      focus: optional(list(string)),
    }),
  },
  mark: { name: string },
};

const inputSchema = variants(fields);

/** Whether a value is an input with all fields in range. Whether its host or terminal exists is not checked. */
export const isInput = (value: unknown): value is Input => mistakesIn(inputSchema, value).length === 0;

/** The first mistake in an input that a person wrote, including unknown fields; undefined where it is valid. */
export function inputProblem(input: Readonly<Record<string, unknown>>): string | undefined {
  const type = String(input['type']);
  if (!Object.hasOwn(fields, type)) return `there is no type ${JSON.stringify(type)}`;
  const known = fields[type as Input['type']];
  const unknown = Object.keys(input).find((name) => name !== 'type' && !Object.hasOwn(known, name));
  if (unknown !== undefined) return `it has no field ${JSON.stringify(unknown)}`;
  const wrong = mistakesIn(record(known), input)[0]?.place.split(/[.[]/)[0];
  return wrong === undefined
    ? undefined
    : `its ${JSON.stringify(wrong)} is ${wrong in input ? 'out of range' : 'missing'}`;
}

/** Whether a value is a line of a script. */
export const isLine = (value: unknown): value is ScriptLine =>
  isPlain(value) && Number.isSafeInteger(value['at']) && isInput(value['input']);
