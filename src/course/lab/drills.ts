import { z } from 'zod';
import { diagramNames, focusFrom } from '../../lab/details/names.ts';
import { drillLimits, type Drill, type DrillEvent } from '../../lab/drill/types.ts';
import { isCall } from '../../lessons/checks/call.ts';
import { callOf, type CheckCall } from '../../lessons/checks/index.ts';
import { suggest } from '../../text/nearest.ts';
import type { Path, YamlFile } from '../files/yaml-file.ts';
import { optional } from '../../validation/schemas.ts';
import { duration, microseconds } from '../../lessons/notation/duration.ts';
import { focusSchema } from './fields.ts';
import { text, textOf } from './text-entry.ts';

const event = z.strictObject({
  title: text.describe(
    'What happens, or what is expected. Learners read it in the replay. `{host}` is the host that `@SERVICE` or `*` stood for.',
  ),
  deploys: z
    .boolean()
    .optional()
    .describe(
      "Marks a `run` that deploys the learner's design. It also fails if Swarm pauses or rolls back an update.",
    ),
  power: z.enum(['on', 'off']).optional().describe("Switches a host's power."),
  host: z
    .string()
    .optional()
    .describe('The host for `power`: its name, `@SERVICE` for the one that runs a service, or `*` with `each`.'),
  losesDisk: z
    .boolean()
    .optional()
    .describe("With `power: off`, destroys the host's volumes and data folders. Don't switch it on again."),
  beforeBackupOf: z
    .string()
    .min(1)
    .optional()
    .describe('A service. Waits until just before the next backup of its orders, for at least two minutes.'),
  leak: z
    .string()
    .min(1)
    .optional()
    .describe(
      'A service, three of whose tasks leak memory in turn. Each has to be killed at its limit, and replaced within two minutes.',
    ),
  run: z.string().min(1).optional().describe('A command that has to succeed. It runs on the first manager that is up.'),
  unmet: text
    .optional()
    .describe('What it means if the command fails, as a sentence. `{output}` is the last line that it printed.'),
  log: z.boolean().optional().describe("Shows the command's output if the drill fails for any reason."),
  quiet: z.boolean().optional().describe('Marks an event with nothing to see. The replay begins after such events.'),
  within: optional(
    duration,
    'For how long the command is tried again while it fails. The replay shows the last line that it printed.',
  ),
  timeout: optional(duration, 'How long one run of the command may take. Default: `3m`.'),
  wait: optional(duration, 'The time until the next event.'),
});
export const drillEvents = z.array(event).max(drillLimits.events);

export const drillSchema = z.strictObject({
  port: z.int().min(1).max(65_535).default(80).describe('The published port that customers use.'),
  expect: z.string().min(1).describe('A text that the front page must contain.'),
  orders: z
    .string()
    .startsWith('/', 'must be a path, such as /orders.')
    .describe('The path that takes and lists orders.'),
  before: drillEvents.default([]).describe('What happens before the customers arrive, written like `events`.'),
  events: drillEvents.min(1).describe('What happens while they shop.'),
  each: z
    .literal('node')
    .optional()
    .describe(
      'Repeats the drill for each node of the swarm, or each host if there is none, in a copy of its own. The worst counts.',
    ),
  except: z.string().optional().describe('With `each`, a host that is spared, such as `@SERVICE`.'),
  diagram: z.enum(diagramNames).optional().describe("What its replay shows. By default, the step's diagram."),
  focus: focusSchema.describe("What its replay is about, and whose History it shows. By default, the step's focus."),
  noticed: z
    .int()
    .min(0)
    .optional()
    .describe('The most customers whose page or order may fail. By default, any number.'),
  lost: z.int().min(0).default(0).describe('The most orders that may be missing at the end.'),
  best: z
    .int()
    .min(0)
    .optional()
    .describe(
      'Your own best result, for learners to beat: the orders lost if `lost` allows any, or else the customers who noticed.',
    ),
});

interface Context {
  readonly file: YamlFile;
  readonly hosts: readonly string[];
  readonly edition: string | undefined;
}

/** The check that a drill is passed. */
export function drillCall(id: string, path: Path, entry: z.infer<typeof drillSchema>, context: Context): CheckCall {
  const { port, expect, orders, each, except, diagram, focus, noticed, lost, best } = entry;
  if (except !== undefined && !each) context.file.report([...path, 'except'], '"except" only goes with "each".');
  else if (except !== undefined) checkHost([...path, 'except'], except, false, context);
  const read = (list: 'before' | 'events'): DrillEvent[] =>
    entry[list].map((given, i) =>
      readEvent([...path, list, i], given, list === 'events' && each !== undefined, context),
    );
  const drill: Drill = {
    port,
    expect,
    orders,
    before: read('before'),
    events: read('events'),
    ...(each && { each: except === undefined ? {} : { except } }),
    ...(diagram && { diagram }),
    ...(focus && { focus: focusFrom(focus) }),
  };
  return callOf('survives', id, drill, {
    ...(noticed !== undefined && { noticed }),
    lost,
    ...(best !== undefined && { best }),
  });
}

/** Returns a function that puts a lesson's `beforeDrills` at the start of every drill in a check. */
export function preludeOf(entries: z.infer<typeof drillEvents>, context: Context): (check: CheckCall) => CheckCall {
  const prelude = entries.map((entry, i) => readEvent(['beforeDrills', i], entry, false, context));
  const amend = ({ kind, args }: CheckCall): CheckCall => {
    if (kind !== 'survives') return callOf(kind, ...args.map((arg) => (isCall(arg) ? amend(arg) : arg)));
    const [id, drill, allowed] = args as [string, Drill, unknown];
    return callOf(kind, id, { ...drill, before: [...prelude, ...drill.before] }, allowed);
  };
  return amend;
}

/** @param hasTurns whether `*` stands for a host here */
function checkHost(path: Path, host: string, hasTurns: boolean, { file, hosts }: Context): void {
  if (host === '*') {
    if (!hasTurns) file.report(path, '"*" only goes with "each", in "events".');
  } else if (!/^@./.test(host) && !hosts.includes(host))
    file.report(path, `There is no host "${host}". ${suggest(host, hosts)}`);
}

function readEvent(path: Path, entry: z.infer<typeof event>, hasTurns: boolean, context: Context): DrillEvent {
  const { file, edition } = context;
  const { title, power, host, losesDisk, beforeBackupOf, leak, run, deploys, unmet, log, quiet } = entry;
  if (deploys && run === undefined) file.report([...path, 'deploys'], '"deploys" only goes with "run".');
  if (unmet !== undefined && run === undefined) file.report([...path, 'unmet'], '"unmet" only goes with "run".');
  if ((power === undefined) !== (host === undefined))
    file.report(path, '"power" and "host" go together. To run a command on another host, use ssh.');
  else if (host !== undefined) checkHost([...path, 'host'], host, hasTurns, context);
  if (losesDisk && power !== 'off') file.report([...path, 'losesDisk'], '"losesDisk" only goes with "power: off".');
  const span = (field: 'within' | 'timeout' | 'wait'): Pick<DrillEvent, typeof field> => {
    const value = microseconds(entry[field] ?? '0s');
    if (value < 0 || value > drillLimits.span) file.report([...path, field], `"${field}" must be between 0s and 10m.`);
    return value > 0 ? { [field]: value } : {};
  };
  return {
    title: textOf(title, edition),
    ...(host !== undefined && { power: { host, on: power === 'on' } }),
    ...(losesDisk && { losesDisk, erasesDisk: true }),
    ...(beforeBackupOf !== undefined && { beforeBackupOf }),
    ...(leak !== undefined && { leak }),
    ...(unmet !== undefined && { unmet: textOf(unmet, edition) }),
    ...(run !== undefined && { run: run.trim() }),
    ...(deploys && { isDeployment: true }),
    ...(log && { log }),
    ...(quiet && { quiet }),
    ...span('within'),
    ...span('timeout'),
    ...span('wait'),
  };
}
