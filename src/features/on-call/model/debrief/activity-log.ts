import { second, type Micros } from '../../../../emulator/sim/index.ts';
import type { FromLab, Input } from '../../../../lab/index.ts';
import { incidentStep, type Fault } from '../incident.ts';
import { mapMark, whyMark, type Activity, type ActivityRecord, type OpenedHint } from './activity.ts';
import { effectOf } from '../../../../shell/command-effect.ts';
import { expandShortcuts, type Shortcuts } from '../../../../shell/shortcuts.ts';
import { EvidenceSearch } from './evidence.ts';
import { TerminalReader } from './terminal-reader.ts';

/**
 * Records what a learner does during an incident. Give it every message of one run, from the start. It uses only
 * messages that a replay repeats, so the record is the same live, after a reload and in Node.
 */
export class ActivityLog {
  readonly #searches: readonly EvidenceSearch[];
  readonly #readers = new Map<string, TerminalReader>();
  readonly #activities: Activity[] = [];
  readonly #hints: OpenedHint[] = [];
  /** The activity's index for each ID of a command (a number) or a request (a string). */
  readonly #indexes = new Map<number | string, number>();
  /** What was typed while a command was running, by the index of its activity. */
  readonly #keys = new Map<number, string>();
  readonly #shortcuts: Shortcuts = new Map();
  readonly #startedBy: readonly (string | undefined)[];
  readonly #brokeAt: (Micros | undefined)[] = [];
  #mapOpenedAt: Micros | undefined;
  #whyOpenedAt: Micros | undefined;
  #pagedAt: Micros | undefined;
  #end: ActivityRecord['end'];
  #now: Micros = 0;
  #record: ActivityRecord | undefined;

  constructor(faults: readonly Pick<Fault, 'evidence' | 'startedBy'>[]) {
    this.#startedBy = faults.map(({ startedBy }) => startedBy);
    this.#searches = faults.map(({ evidence }) => new EvidenceSearch(evidence));
  }

  /** The same object until something changes, so it can be assigned to a signal after every message. */
  get record(): ActivityRecord {
    if (this.#record) return this.#record;
    const commands = this.#activities.map((activity) => (activity.kind === 'command' ? activity.text : undefined));
    return (this.#record = {
      pagedAt: this.#pagedAt,
      end: this.#end,
      activities: [...this.#activities],
      hints: [...this.#hints],
      mapOpenedAt: this.#mapOpenedAt,
      whyOpenedAt: this.#whyOpenedAt,
      brokeAt: [...this.#brokeAt],
      sightings: this.#searches.map((search) => search.first(commands, this.#keys)),
    });
  }

  receive(message: FromLab): void {
    if (this.#end) return;
    if (message.type === 'terminal.output') this.#readerOf(message.terminal).read(message.data);
    else if (message.type === 'script.line') {
      const { at, input } = message.line;
      this.#now = at;
      if (input.type === 'mark') this.#mark(input.name);
      else if (input.type === 'exec' && this.#startedBy.includes(input.id))
        this.#brokeAt[this.#startedBy.indexOf(input.id)] = at;
      else this.#input(input);
    } else if (message.type === 'command') {
      const { id, at, terminal, host, container, text } = message;
      this.#now = at;
      const effect = effectOf(expandShortcuts(text, this.#shortcuts));
      this.#add({ kind: 'command', at, effect, host, ...(container && { container }), text: text.trim() }, id);
      this.#readerOf(terminal).announce(id);
    } else if (message.type === 'command.done') this.#finish(message);
    else if (message.type === 'request.done') {
      const text = message.contentType.includes('html') ? message.body.replace(/<[^<>]*>/g, '') : message.body;
      for (const line of text.split('\n')) this.#search(message.id, line.trim());
    }
  }

  #readerOf(terminal: string): TerminalReader {
    const reader = this.#readers.get(terminal) ?? new TerminalReader((id, line) => this.#search(id, line));
    this.#readers.set(terminal, reader);
    return reader;
  }

  #search(id: number | string, line: string): void {
    const activity = this.#indexes.get(id);
    if (activity === undefined) return;
    for (const search of this.#searches)
      if (search.consider({ activity, at: this.#now, line })) this.#record = undefined;
  }

  #finish({ id, at, exit }: Extract<FromLab, { type: 'command.done' }>): void {
    this.#now = at;
    const index = this.#indexes.get(id) ?? -1;
    const activity = this.#activities[index];
    if (activity?.kind !== 'command') return;
    this.#activities[index] = { ...activity, end: { at, exit } };
    this.#record = undefined;
  }

  #mark(name: string): void {
    const at = this.#now;
    this.#record = undefined;
    if (name === `step ${incidentStep}`) this.#pagedAt ??= at;
    if (this.#pagedAt === undefined) return;
    if (name === `goal ${incidentStep}` || name === 'gave up') this.#end = { at, resolved: name !== 'gave up' };
    if (name === mapMark) this.#mapOpenedAt ??= at;
    if (name === whyMark) this.#whyOpenedAt ??= at;
    const [fault, level] = /^hint (\d)\.([123])$/.exec(name)?.slice(1).map(Number) ?? [];
    if (fault === undefined || level === undefined) return;
    if (!this.#hints.some((hint) => hint.fault === fault && hint.level === level))
      this.#hints.push({ at, fault, level });
  }

  #input(input: Input): void {
    const change = { at: this.#now, effect: 'changed' } as const;
    if (input.type === 'terminal.input') this.#typeAhead(input.terminal, input.data);
    else if (input.type === 'request' && !input.preview)
      this.#add({ kind: 'page', at: this.#now, effect: 'looked', url: input.url }, input.id);
    else if (input.type === 'file.write') this.#add({ kind: 'file', ...change, host: input.host, path: input.path });
    else if (input.type === 'power') this.#add({ kind: 'power', ...change, host: input.host, on: input.on });
    else if (input.type === 'engine') this.#add({ kind: 'engine', ...change, host: input.host, on: input.running });
    else if (input.type === 'link') {
      // The map's Cable button sends one input for each of the other hosts.
      const [last, host, on] = [this.#activities.at(-1), input.between[0], !input.cut];
      const isSame = last?.kind === 'cable' && last.host === host && last.on === on && this.#now - last.at < second;
      if (!isSame) this.#add({ kind: 'cable', ...change, host, on });
    }
  }

  #typeAhead(terminal: string, data: string): void {
    const index = this.#indexes.get(this.#readerOf(terminal).running ?? -1);
    if (index === undefined) return;
    this.#keys.set(index, (this.#keys.get(index) ?? '') + data);
    this.#record = undefined;
  }

  #add(activity: Activity, id?: number | string): void {
    if (this.#pagedAt === undefined) return;
    if (id !== undefined) this.#indexes.set(id, this.#activities.length);
    this.#activities.push(activity);
    this.#record = undefined;
  }
}
