import * as z from 'zod/mini';
import { hostNamePattern, isAddress } from './added-hosts.ts';
import { diagramNames } from '../details/names.ts';
import { drillLimits } from '../drill/types.ts';
import { isPlain, isText } from './guards.ts';
import { imageSchema } from './image-schemas.ts';
import { isImageName } from './own-images.ts';
import type { Input, ScriptLine } from '../port.ts';
import { isValid, matches, variants, type Fields } from '../../validation/read.ts';
import { number, whole, type Schema } from '../../validation/schemas.ts';

/* Checks every field of a script's lines, because a script may come from anywhere. */

const text = z.string();
const pair = z.tuple([text, text]);
const oneWay = z.optional(z.boolean());
/** A terminal's rows and columns. */
const cells = whole(1, 1_000);
/** Upper limits for a link's latency and a clock's skew. */
const [minute, decade] = [60_000_000, 315_360_000_000_000];

const drillSpan = z.optional(whole(0, drillLimits.span));
const drillEvents = z.array(
  z.object({
    title: z.object({ en: text, ko: text }),
    power: z.optional(z.object({ host: text, on: z.boolean() })),
    losesDisk: z.optional(z.boolean()),
    erasesDisk: z.optional(z.boolean()),
    beforeBackupOf: z.optional(text),
    leak: z.optional(text),
    run: z.optional(text),
    isDeployment: z.optional(z.boolean()),
    unmet: z.optional(z.object({ en: text, ko: text })),
    log: z.optional(z.boolean()),
    quiet: z.optional(z.boolean()),
    within: drillSpan,
    timeout: drillSpan,
    wait: drillSpan,
  }),
);

const fields: { readonly [K in Input['type']]: Fields } = {
  'terminal.open': { terminal: text, host: text, cols: cells, rows: cells },
  'terminal.input': { terminal: text, data: text },
  'terminal.resize': { terminal: text, cols: cells, rows: cells },
  'terminal.close': { terminal: text },
  exec: { id: text, host: text, command: text, terminal: z.optional(z.object({ cols: cells, rows: cells })) },
  'exec.signal': { id: text, signal: z.enum(['SIGINT', 'SIGTERM', 'SIGKILL']) },
  'file.write': { host: text, path: text, content: text },
  'host.add': {
    host: matches(hostNamePattern),
    address: z.custom((value) => isText(value) && isAddress(value)),
  },
  'image.define': { image: z.custom(isImageName), behavior: imageSchema },
  power: { host: text, on: z.boolean() },
  engine: { host: text, running: z.boolean() },
  link: { between: pair, cut: z.boolean(), oneWay },
  'link.quality': {
    between: pair,
    latency: whole(0, minute),
    loss: number(0, 1),
    mtu: z.optional(whole(576, 9_000)),
    oneWay,
  },
  disk: { host: text, full: z.boolean() },
  nic: { host: text, driver: z.enum(['virtio_net', 'vmxnet3']) },
  clock: { host: text, skew: whole(-decade, decade) },
  skip: { span: whole(0, decade) },
  registry: { reachable: z.boolean(), slowness: number(1, 1_000) },
  request: {
    id: text,
    url: text,
    form: z.optional(text),
    preview: z.optional(z.boolean()),
    redirects: z.optional(z.boolean()),
    language: z.optional(matches(/^[a-z]{2}$/)),
  },
  traffic: {
    hosts: z.array(text),
    port: whole(1, 65_535),
    expect: text,
    records: z.optional(text),
    caFile: z.optional(text),
  },
  visitors: {
    port: z.optional(whole(1, 65_535)),
    hosts: z.optional(z.array(text)),
    domain: z.optional(text),
    caFile: z.optional(text),
    manual: z.optional(z.boolean()),
  },
  'drill.request': {},
  drill: {
    drill: z.object({
      port: whole(1, 65_535),
      expect: text,
      orders: text,
      before: drillEvents,
      events: drillEvents,
      each: z.optional(z.object({ except: z.optional(text) })),
      turn: z.optional(text),
      diagram: z.optional(z.literal(diagramNames)),
      focus: z.optional(z.array(text)),
    }),
  },
  mark: { name: text },
};

const inputSchema = variants(fields);

/** Whether a value is an input with all fields in range. Whether its host or terminal exists is not checked. */
export const isInput = (value: unknown): value is Input => isValid(inputSchema, value);

/** The first mistake in an input that a person wrote, including unknown fields; undefined where it is valid. */
export function inputProblem(input: Readonly<Record<string, unknown>>): string | undefined {
  const type = String(input['type']);
  if (!Object.hasOwn(fields, type)) return `there is no type ${JSON.stringify(type)}`;
  const known = fields[type as Input['type']];
  const unknown = Object.keys(input).find((name) => name !== 'type' && !Object.hasOwn(known, name));
  if (unknown !== undefined) return `it has no field ${JSON.stringify(unknown)}`;
  const [wrong] = Object.entries(known).find(([name, schema]) => !isValid(schema as Schema, input[name])) ?? [];
  return wrong === undefined
    ? undefined
    : `its ${JSON.stringify(wrong)} is ${wrong in input ? 'out of range' : 'missing'}`;
}

/** Whether a value is a line of a script. */
export const isLine = (value: unknown): value is ScriptLine =>
  isPlain(value) && Number.isSafeInteger(value['at']) && isInput(value['input']);
