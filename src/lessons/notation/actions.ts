import type * as z from 'zod/mini';
import { isPlain } from '../../lab/script/guards.ts';
import { isInput } from '../../lab/script/valid-input.ts';
import { didYouMean, instead, phrase, quoted, type Path } from '../../validation/mistake.ts';
import { mustBe } from '../../validation/schemas.ts';
import { allOf } from '../checks/call.ts';
import type { ActionData } from '../formats/data.ts';
import type { Command } from '../model/schema.ts';
import { actionSchemas } from './action-schemas.ts';
import { readCheck } from './checks.ts';
import { microseconds } from './duration.ts';
import { commandHostFlaw, hostFlaw } from './hosts.ts';
import type { Scope } from './source.ts';

type Kind = keyof typeof actionSchemas;
type Entry = z.output<(typeof actionSchemas)[Kind]>;

export interface ActionScope extends Scope {
  /** The content of the file that `from` names. It reports one that's missing. */
  readonly fileNamed: (path: Path, name: string) => string | undefined;
}

const kinds = Object.keys(actionSchemas) as Kind[];

/** A command with an optional host, as outputs and claims have it too. */
export function readCommand(
  { source, hosts }: Scope,
  path: Path,
  { run, host }: { run: string; host?: string | undefined },
): string | Command {
  const line = run.trim();
  if (host === undefined) return line;
  const flaw = commandHostFlaw(host, hosts);
  if (flaw) source.report([...path, 'host'], flaw);
  return { host, line };
}

/** An entry of a set-up or a solution; undefined if it has a mistake. */
export function readAction(scope: ActionScope, path: Path, value: unknown): ActionData | undefined {
  const { source, hosts } = scope;
  if (typeof value === 'string') return value.trim();
  if (!isPlain(value)) return source.report(path, instead(mustBe(phrase('types.action')), value));
  const kind = kinds.find((each) => Object.hasOwn(value, each));
  if (kind === undefined) {
    const key = Object.keys(value).find((each) => each !== 'host') ?? '';
    const unknown = phrase('actions.unknown', { name: quoted(key), names: kinds.join(', ') });
    return source.report(path, { ...unknown, advice: didYouMean(key, kinds) });
  }
  const entry = source.readAt<Entry>(path, value, actionSchemas[kind]);
  if (!entry) return undefined;
  if ('run' in entry) return readCommand(scope, path, entry);
  if ('until' in entry) {
    const until = allOf(readCheck(scope, [...path, 'until'], entry.until));
    return until && { until };
  }
  const input = 'file' in entry ? fileInput(scope, path, entry) : inputOf(path, entry);
  const named =
    'host' in input ? [input.host] : 'between' in input ? input.between : 'hosts' in input ? (input.hosts ?? []) : [];
  for (const flaw of named.flatMap((host) => hostFlaw(host, hosts) ?? [])) source.report(path, flaw);
  return isInput(input) ? input : source.report(path, phrase('actions.outOfRange', { key: kind }));
}

function fileInput(
  { source, hosts, fileNamed }: ActionScope,
  path: Path,
  { file, from, content, host = hosts[0]! }: z.output<typeof actionSchemas.file>,
): Exclude<ActionData, string> {
  if ((from === undefined) === (content === undefined)) source.report(path, phrase('actions.noContent'));
  const text = from === undefined ? content : fileNamed([...path, 'from'], from);
  return { type: 'file.write', host, path: file, content: text ?? '' };
}

function inputOf(
  path: Path,
  entry: Exclude<Entry, { run: string } | { until: unknown } | { file: string }>,
): Exclude<ActionData, string> {
  if ('open' in entry)
    return { type: 'request', id: path.join('.'), url: entry.open, ...(entry.form && { form: entry.form }) };
  if ('visitors' in entry) {
    const { visitors: port, hosts, domain, trust } = entry;
    const site = { ...(hosts && { hosts }), ...(domain && { domain }), ...(trust && { caFile: trust }) };
    return port === 'off' ? { type: 'visitors' } : { type: 'visitors', port, ...site };
  }
  if ('drills' in entry) return { type: 'drill.request' };
  if ('power' in entry) return { type: 'power', host: entry.host, on: entry.power === 'on' };
  if ('engine' in entry) return { type: 'engine', host: entry.host, running: entry.engine === 'start' };
  if ('disk' in entry) return { type: 'disk', host: entry.host, full: entry.disk === 'full' };
  if ('clock' in entry) return { type: 'clock', host: entry.host, skew: microseconds(entry.clock) };
  if ('registry' in entry) return { type: 'registry', reachable: entry.registry === 'up', slowness: entry.slowness };
  const between = ('link' in entry ? entry.between : entry.degrade) as [string, string];
  const direction = entry.oneWay && { oneWay: true };
  if ('link' in entry) return { type: 'link', between, cut: entry.link === 'cut', ...direction };
  const { latency, loss, mtu } = entry;
  return { type: 'link.quality', between, latency: microseconds(latency), loss, ...(mtu && { mtu }), ...direction };
}
