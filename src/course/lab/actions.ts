import type { z } from 'zod';
import { isPlain } from '../../lab/script/guards.ts';
import { isInput } from '../../lab/script/valid-input.ts';
import type { ActionData } from '../../lessons/formats/data.ts';
import type { Command } from '../../lessons/model/schema.ts';
import { suggest } from '../../text/nearest.ts';
import type { Path, YamlFile } from '../files/yaml-file.ts';
import { actionSchemas } from './action-schemas.ts';
import { allOf } from '../../lessons/checks/index.ts';
import type { CheckReader } from './checks.ts';
import { microseconds } from './duration.ts';
import type { HostFiles } from './host-files.ts';
import { hostProblem } from './hosts.ts';

type Kind = keyof typeof actionSchemas;
type Entry = z.infer<(typeof actionSchemas)[Kind]>;

const kinds = Object.keys(actionSchemas) as Kind[];

/** Reads the set-ups and solutions of one YAML file. */
export class ActionReader {
  readonly #file: YamlFile;
  readonly #hosts: readonly string[];
  readonly #checks: CheckReader;
  readonly #files: HostFiles;

  constructor(file: YamlFile, hosts: readonly string[], checks: CheckReader, files: HostFiles) {
    this.#file = file;
    this.#hosts = hosts;
    this.#checks = checks;
    this.#files = files;
  }

  read(path: Path, values: readonly unknown[]): ActionData[] {
    return values.flatMap((value, i) => this.readOne([...path, i], value) ?? []);
  }

  /** A command with an optional host, as outputs and claims have it too. */
  command(path: Path, { run, host }: { run: string; host?: string | undefined }): string | Command {
    const line = run.trim();
    if (host === undefined) return line;
    const problem = hostProblem(host, this.#hosts);
    if (problem !== undefined) this.#file.report([...path, 'host'], problem);
    return { host, line };
  }

  readOne(path: Path, value: unknown): ActionData | undefined {
    if (typeof value === 'string') return value.trim();
    if (!isPlain(value)) return this.#file.report(path, 'An action must be a command. Put it in quotes.');
    const kind = kinds.find((each) => Object.hasOwn(value, each));
    if (kind === undefined) {
      const key = Object.keys(value).find((each) => each !== 'host') ?? '';
      const message = key.includes(' ')
        ? 'This command contains ": ", which YAML reads as a field. Put the whole command in quotes.'
        : `There is no action "${key}". ${suggest(key, kinds)}`;
      return this.#file.report(path, message);
    }
    const entry = this.#file.readAt<Entry>(path, value, actionSchemas[kind]);
    if (!entry) return undefined;
    if ('run' in entry) return this.command(path, entry);
    if ('until' in entry) {
      const until = allOf(this.#checks.read([...path, 'until'], entry.until));
      return until && { until };
    }
    const input = this.#input(path, entry);
    const named =
      'host' in input ? [input.host] : 'between' in input ? input.between : 'hosts' in input ? (input.hosts ?? []) : [];
    for (const host of named.filter((each) => each !== undefined && !this.#hosts.includes(each)))
      this.#file.report(path, `There is no host "${host}". ${suggest(host, this.#hosts)}`);
    return isInput(input) ? input : this.#file.report(path, `A value of this "${kind}" is too large or too small.`);
  }

  #input(path: Path, entry: Exclude<Entry, { run: string } | { until: unknown }>): Exclude<ActionData, string> {
    if ('file' in entry) {
      const { file, host = this.#hosts[0]! } = entry;
      return { type: 'file.write', host, path: file, content: this.#content(path, entry) };
    }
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

  #content(path: Path, { from, content }: z.infer<typeof actionSchemas.file>): string {
    if ((from === undefined) === (content === undefined))
      this.#file.report(path, 'Give the file either "content", or "from" with the name of a file in files/.');
    if (from === undefined) return content ?? '';
    const { names } = this.#files;
    if (names.includes(from)) return this.#files.use(from);
    const help = names.length > 0 ? suggest(from, names) : 'Create it beside lab.yaml.';
    return this.#file.report([...path, 'from'], `There is no file "files/${from}". ${help}`) ?? '';
  }
}
