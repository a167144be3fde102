import { z } from 'zod';
import { diagramNames, focusFrom } from '../../lab/details/names.ts';
import { drillLimits, type Drill, type DrillEvent } from '../../lab/drill/types.ts';
import { callOf, type CheckCall } from '../../lessons/checks/index.ts';
import { suggest } from '../../text/nearest.ts';
import type { Path, YamlFile } from '../files/yaml-file.ts';
import { duration, microseconds } from './duration.ts';
import { focusSchema } from './fields.ts';
import { text } from './schemas.ts';
import { textOf } from './text-entry.ts';

const event = z.strictObject({
  title: text.describe('What happens, or what is expected. Learners read it in the replay, and if its command fails.'),
  power: z.enum(['on', 'off']).optional().describe("Switches a host's power."),
  host: z.string().optional().describe('The host for `power`.'),
  losesDisk: z
    .boolean()
    .optional()
    .describe("With `power: off`, shows the host's disk as gone. Don't switch it on again."),
  run: z.string().min(1).optional().describe('A command that has to succeed. It runs on the first manager that is up.'),
  log: z.boolean().optional().describe("Shows the command's output if the drill fails for any reason."),
  quiet: z.boolean().optional().describe('Marks an event with nothing to see. The replay begins after such events.'),
  within: duration
    .optional()
    .describe(
      'For how long the command is tried again while it fails. The replay shows the last line that it printed.',
    ),
  timeout: duration.optional().describe('How long one run of the command may take. Default: `3m`.'),
  wait: duration.optional().describe('The time until the next event.'),
});
const events = z.array(event).max(drillLimits.events);

export const drillSchema = z.strictObject({
  port: z.int().min(1).max(65_535).default(80).describe('The published port that customers use.'),
  expect: z.string().min(1).describe('A text that the front page must contain.'),
  orders: z
    .string()
    .startsWith('/', 'must be a path, such as /orders.')
    .describe('The path that takes and lists orders.'),
  before: events.default([]).describe('What happens before the customers arrive, written like `events`.'),
  events: events.min(1).describe('What happens while they shop.'),
  diagram: z.enum(diagramNames).optional().describe("What its replay shows. By default, the step's diagram."),
  focus: focusSchema.describe("What its replay is about. By default, the step's focus."),
  noticed: z
    .int()
    .min(0)
    .optional()
    .describe('The most customers whose page or order may fail. By default, any number.'),
  lost: z.int().min(0).default(0).describe('The most orders that may be missing at the end.'),
});

interface Context {
  readonly file: YamlFile;
  readonly hosts: readonly string[];
  readonly edition: string | undefined;
}

/** The check that a drill is passed. */
export function drillCall(id: string, path: Path, entry: z.infer<typeof drillSchema>, context: Context): CheckCall {
  const { port, expect, orders, diagram, focus, noticed, lost } = entry;
  const read = (list: 'before' | 'events'): DrillEvent[] =>
    entry[list].map((each, i) => readEvent([...path, list, i], each, context));
  const drill: Drill = {
    port,
    expect,
    orders,
    before: read('before'),
    events: read('events'),
    ...(diagram && { diagram }),
    ...(focus && { focus: focusFrom(focus) }),
  };
  return callOf('survives', id, drill, { ...(noticed !== undefined && { noticed }), lost });
}

function readEvent(path: Path, entry: z.infer<typeof event>, { file, hosts, edition }: Context): DrillEvent {
  const { title, power, host, losesDisk, run, log, quiet } = entry;
  if ((power === undefined) !== (host === undefined))
    file.report(path, '"power" and "host" go together. To run a command on another host, use ssh.');
  else if (host !== undefined && !hosts.includes(host))
    file.report([...path, 'host'], `There is no host "${host}". ${suggest(host, hosts)}`);
  if (losesDisk && power !== 'off') file.report([...path, 'losesDisk'], '"losesDisk" only goes with "power: off".');
  const span = (field: 'within' | 'timeout' | 'wait'): Pick<DrillEvent, typeof field> => {
    const value = microseconds(entry[field] ?? '0s');
    if (value < 0 || value > drillLimits.span) file.report([...path, field], `"${field}" must be between 0s and 10m.`);
    return value > 0 ? { [field]: value } : {};
  };
  return {
    title: textOf(title, edition),
    ...(host !== undefined && { power: { host, on: power === 'on' } }),
    ...(losesDisk && { losesDisk }),
    ...(run !== undefined && { run: run.trim() }),
    ...(log && { log }),
    ...(quiet && { quiet }),
    ...span('within'),
    ...span('timeout'),
    ...span('wait'),
  };
}
