import * as z from 'zod/mini';
import { diagramNames } from '../../../lab/details/names.ts';
import { isPlain, type Plain } from '../../../lab/script/guards.ts';
import { imageFields } from '../../../lab/script/image-schemas.ts';
import { instead, phrase, quoted } from '../../../validation/mistake.ts';
import {
  chosen,
  expecting,
  list,
  mapped,
  mustBe,
  number,
  report,
  string,
  whole,
  without,
  type Schema,
} from '../../../validation/schemas.ts';
import { allOf, callOf, type CheckCall } from '../../checks/call.ts';
import { readNamedCheck } from '../../checks/reading/read.ts';
import { hostFlaw, readerText } from '../../checks/reading/shared.ts';
import type { ActionData } from '../data.ts';
import { hostCounts, mostHosts } from './hosts.ts';

/* The shape of a JSON exercise. */

type Hosts = readonly string[];

/** Far more than any author needs. Larger exercises would block the page or tire the reader. */
export const limits = { characters: 256 * 1024, steps: 30, actions: 50, checks: 12, file: 64 * 1024 };

const optionalList = <T>(entry: Schema<T>, max: number): Schema<T[]> => z.prefault(list(entry, max), []);

const count = z.prefault(whole(0, mostHosts), 0);
const counts = z.strictObject({ managers: count, workers: count, apart: count }).check(
  without(({ managers, workers, apart }) => {
    const all = managers + workers + apart;
    return (all < 1 || all > mostHosts) && instead(phrase('wanted.hosts', { min: 1, max: mostHosts }), all);
  }),
  without(({ managers, workers }) => workers > 0 && managers === 0 && phrase('others.noManager')),
);

export const hostsSchema = mapped(z.nullish(z.union([whole(1, mostHosts), counts])), (given) => hostCounts(given ?? 3));

/** A named or positional check, as one call for each of its conditions. */
const check = (hosts: Hosts): Schema<CheckCall[]> =>
  z.transform((value, payload) =>
    readNamedCheck(value, { hosts, report: (path, flaw) => report(payload, { ...flaw, path }) }),
  );

/** A check, or `{ check, text }` for one with the author's own words. */
function stepCheck(hosts: Hosts): Schema<CheckCall[]> {
  const worded = mapped(
    z.strictObject({ check: check(hosts), text: z.optional(readerText) }),
    ({ check: calls, text }) => [text ? callOf('worded', allOf(calls), text) : allOf(calls)!],
  );
  return chosen((value) => (isPlain(value) && ('check' in value || 'text' in value) ? worded : check(hosts)));
}

const [host, flag, oneWay] = [z.string(), z.boolean(), z.optional(z.boolean())];
const between = expecting(z.tuple([host, host]), phrase('others.twoHosts'));
/** In microseconds. */
const [minute, decade] = [60_000_000, 315_360_000_000_000];

/** The lab's inputs that an exercise may have, by their `type`. */
const faults: Readonly<Record<string, Readonly<Record<string, Schema>>>> = {
  power: { host, on: flag },
  engine: { host, running: flag },
  link: { between, cut: flag, oneWay },
  'link.quality': {
    between,
    latency: whole(0, minute),
    loss: number(0, 1),
    mtu: z.optional(whole(576, 9_000)),
    oneWay,
  },
  disk: { host, full: flag },
  clock: { host, skew: whole(-decade, decade) },
  registry: { reachable: flag, slowness: number(1, 1_000) },
};

/** The lab gets a fault as it's written. */
function fault(given: Plain, hosts: Hosts): Schema<ActionData> {
  const { type } = given;
  const fields = typeof type === 'string' && Object.hasOwn(faults, type) ? faults[type] : undefined;
  const named = 'host' in given ? [given['host']] : 'between' in given ? [given['between']].flat().slice(0, 2) : [];
  const flaw = !fields
    ? phrase('others.unknownFault', { names: Object.keys(faults).join(', ') })
    : 'until' in given
      ? phrase('others.waitingFault')
      : named.map((name) => hostFlaw(typeof name === 'string' ? name : '', hosts)).find(Boolean);
  return mapped(z.object(fields ?? {}).check(without(() => flaw)), () => given as ActionData);
}

function action(hosts: Hosts): Schema<ActionData> {
  // `@web` refers to the host that runs the first task of the service web.
  const target = z.nullish(z.string().check(without((name: string) => !name.startsWith('@') && hostFlaw(name, hosts))));
  const relative = phrase('others.relativePath', { example: '/root/compose.yaml' });
  const path = string(500).check(without((given: string) => !given.startsWith('/') && relative));
  const port = chosen<unknown>((value) => (value === 'off' ? z.string() : whole(1, 65_535)));
  /** By the field that identifies each. */
  const kinds: Readonly<Record<string, Schema<ActionData>>> = {
    visitors: mapped(z.strictObject({ visitors: port }), ({ visitors }) => ({
      type: 'visitors',
      ...(typeof visitors === 'number' && { port: visitors }),
    })),
    until: mapped(z.strictObject({ until: check(hosts) }), ({ until }) => ({ until: allOf(until)! })),
    file: mapped(z.strictObject({ host: target, file: path, content: string(limits.file) }), (given) => ({
      type: 'file.write',
      host: given.host ?? hosts[0]!,
      path: given.file,
      content: given.content,
    })),
  };
  const command = mapped(z.strictObject({ host: target, line: string() }), (given) => ({
    host: given.host ?? hosts[0]!,
    line: given.line,
  }));
  return chosen<ActionData>((value) => {
    if (!isPlain(value)) return string();
    if ('type' in value) return fault(value, hosts);
    return Object.entries(kinds).find(([key]) => key in value)?.[1] ?? command;
  });
}

const isQuestion = ({ kind, args: [inner] }: CheckCall): boolean =>
  kind === 'worded' || kind === 'confirmed' ? isQuestion(inner as CheckCall) : kind === 'ask';

/** A rule about several fields, which is checked even if others have mistakes. It sees invalid values as they're written. */
const rule = <T>(apply: (payload: z.core.ParsePayload<T>) => void): z.core.$ZodCheck<T> =>
  z.superRefine<T>((_, payload) => apply(payload), { when: ({ value }) => isPlain(value) });

const entriesOf = <T>(value: readonly T[]): readonly T[] => (Array.isArray(value) ? (value as T[]) : []);

function step(hosts: Hosts) {
  const badId = (id: string) => !/^[a-z\d]+(?:-[a-z\d]+)*$/.test(id) && phrase('others.badId', { name: quoted(id) });
  const actions = optionalList(action(hosts), limits.actions);
  const fields = z.strictObject({
    id: z.optional(string(60).check(without(badId))),
    title: readerText,
    text: z.optional(readerText),
    goal: z.optional(readerText),
    setup: actions,
    checks: optionalList(stepCheck(hosts), limits.checks),
    // `false` switches off all help, for exercises about an error that the page would explain.
    hint: z.optional(
      chosen<z.output<typeof readerText> | false>((value) => (value === false ? z.literal(false) : readerText)),
    ),
    diagram: z.optional(z.enum(diagramNames)),
    focus: z.optional(chosen<string | string[]>((value) => (Array.isArray(value) ? z.array(z.string()) : z.string()))),
    solution: actions,
  });
  return fields.check(
    rule<z.output<typeof fields>>((payload) => {
      const { checks, solution } = payload.value;
      if (payload.issues.some(({ path }) => path?.length === 1 && ['checks', 'solution'].includes(path[0] as string)))
        return;
      if (solution.length === 0 && checks.some((calls) => entriesOf(calls).some((call) => !isQuestion(call))))
        report(payload, { ...phrase('others.noSolution', { command: '`swarmbox prove`' }), path: ['solution'] });
    }),
  );
}

export type StepEntry = z.output<ReturnType<typeof step>>;

export const stepId = (entry: Pick<StepEntry, 'id'> | null, i: number): string => entry?.id ?? `step-${i + 1}`;

export function exerciseSchema(hosts: Hosts) {
  const fields = z.strictObject({
    swarmbox: z.optional(expecting(z.literal(1), phrase('wanted.version'))),
    title: z.optional(readerText),
    lang: z.optional(string(35)),
    minutes: z.optional(whole(1, 600)),
    hosts: hostsSchema,
    engine: z.optional(expecting(z.literal([28, 29]), mustBe(phrase('types.pair', { first: 28, second: 29 })))),
    ...imageFields(),
    setup: optionalList(action(hosts), limits.actions),
    run: optionalList(string(), limits.actions),
    steps: optionalList(step(hosts), limits.steps),
  });
  return fields.check(
    rule<z.output<typeof fields>>((payload) => {
      const ids = entriesOf(payload.value.steps).slice(0, limits.steps).map(stepId);
      for (const [i, id] of ids.entries())
        if (ids.indexOf(id) < i)
          report(payload, { ...phrase('others.duplicate', { name: quoted(id) }), path: ['steps', i, 'id'] });
    }),
  );
}
