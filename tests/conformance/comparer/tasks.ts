import type { Situation } from './scenario.ts';
import { readTable } from './tables.ts';
import { free, ordered, type Answer, type Context } from './block.ts';

/*
 * Reads answers that name tasks. Which of several equal nodes gets a task is random, and so is the slot in which an
 * event happens first. The rest is compared: the history of each slot, which slots there are, how evenly the tasks of a
 * service are spread over the nodes, that none is on a node that takes no tasks. If a service is restricted to certain
 * nodes, these are compared too.
 */

/** Collects the tasks of one answer. */
class Tasks {
  readonly #situation: Situation;
  readonly #slots = new Map<string, Set<string>>();
  readonly #live = new Map<string, Map<string, number>>();

  constructor(situation: Situation) {
    this.#situation = situation;
  }

  /** The parts of a task's name and node that are compared. The name is `web.2`, possibly followed by an ID. */
  see(name: string, host: string, live: boolean): { name: string; node: string } {
    const [, service = '', slot = '', rest = ''] = /^(.*?)\.(\d+)(\..*)?$/.exec(name) ?? [];
    if (!service) {
      // Tasks without a slot are named after their nodes: those of global services, and the first one of a replicated job.
      const [job = ''] = name.split('.');
      return this.#situation.jobs.has(job) ? { name: `${job}.<its node>`, node: '<node>' } : { name, node: host };
    }
    this.#slots.set(service, (this.#slots.get(service) ?? new Set()).add(slot));
    if (live && host) {
      const nodes = this.#live.get(service) ?? new Map<string, number>();
      this.#live.set(service, nodes.set(host, (nodes.get(host) ?? 0) + 1));
    }
    const closed = this.#situation.closed.get(host);
    const node = this.#situation.placed.has(service) || !host ? host : `<node${closed ? `: ${closed}` : ''}>`;
    return { name: `${service}.<slot>${rest}`, node };
  }

  /**
   * The slots, and the numbers of tasks on the fullest node, the next one and so on, unless the command lists only some
   * nodes.
   */
  summary(command: string): string[] {
    if (/\bnode ps\b|node=/.test(command)) return [];
    const slots = [...this.#slots].map(([service, seen]) => `${service} has slots ${[...seen].sort().join(' ')}`);
    const spread = [...this.#live].map(
      ([service, nodes]) => `${service} is spread ${[...nodes.values()].sort((a, b) => b - a).join(' ')}`,
    );
    return [...slots, ...spread].sort();
  }
}

const alive = /^(Running|Ready)$/;
const older = /^ ?\\_ /;

/** Reads the table of `docker service ps` and similar commands. */
export function readTaskTable(text: string, context: Context): Answer | undefined {
  const table = readTable(text);
  if (!table?.header.includes('NODE')) return undefined;
  const [name, node, desired] = ['NAME', 'NODE', 'DESIRED STATE'].map((title) => table.header.indexOf(title)) as [
    number,
    number,
    number,
  ];
  const tasks = new Tasks(context.situation);
  const lines: string[] = [];
  const slots: string[][] = [];
  for (const row of table.rows) {
    const cells = row.map((cell, i) => context.mask(cell, i === 0));
    const history = older.exec(cells[name]!)?.[0] ?? '';
    const own = cells[name]!.slice(history.length);
    const task = tasks.see(own, cells[node]!, alive.test(cells[desired]!));
    cells[node] = task.node;
    lines.push(cells.join(' | '));
    // The table puts tasks of the same name together.
    const isFirst = task.name.endsWith('<its node>');
    cells[name] = (isFirst ? '' : history) + task.name;
    // An error may name the slot too.
    const line = cells.join(' | ').replaceAll(`${own}.`, `${task.name}.`);
    if (history && !isFirst && slots.length > 0) slots.at(-1)!.push(line);
    else slots.push([line]);
  }
  const head = [table.header.join(' | '), ...tasks.summary(context.command)];
  return { lines: [...head, ...lines], blocks: [ordered(head), free(slots)] };
}

/** Reads the same tasks in a format of the user's, which begins with the task's name. */
export function readTaskLines(text: string, context: Context): Answer {
  const tasks = new Tasks(context.situation);
  const lines: string[] = [];
  const parts: string[][] = [];
  for (const line of context.mask(text).replace(/\n$/, '').split('\n')) {
    const [, before = '', name = '', rest = line] =
      /^(.*[| ]|)([\w-]+\.(?:\d+|<[^>]*>))(?=[| ]|$)(.*)$/.exec(line) ?? [];
    const host = /\bswarm-\w+/.exec(rest)?.[0] ?? '';
    const task = tasks.see(name, host, !/Shutdown|Failed|Rejected|Complete/.test(rest));
    const tail = host ? rest.replace(host, task.node) : rest;
    lines.push(before + name + tail);
    parts.push([before + task.name + tail]);
  }
  const head = tasks.summary(context.command);
  return { lines: [...head, ...lines], blocks: [ordered(head), free(parts)] };
}

const entry = /^(\S+Z )?([\w-]+)\.([^.@ ]+)(\.[^@ ]+)?@(\S+) +\| (.*)$/;

/** Reads `docker service logs`: the lines of one task keep their order, but those of several tasks are mixed. */
export function readLogs(text: string, context: Context): Answer {
  const tasks = new Tasks(context.situation);
  const lines: string[] = [];
  const parts = new Map<string, string[]>();
  for (const line of text.trimEnd().split('\n')) {
    const [, time = '', service, slot, id = '', host = '', said] = entry.exec(line) ?? [];
    const owner = service ? `${service}.${slot}${id}` : '';
    const task = tasks.see(context.mask(service ? `${service}.${slot}` : ''), host, false);
    const tail = service ? `${id ? '.<id>' : ''}@${task.node} | ${context.mask(said!)}` : context.mask(line);
    lines.push(`${context.mask(time)}${service ? `${service}.${slot}` : ''}${tail}`);
    parts.set(owner, [...(parts.get(owner) ?? []), `${context.mask(time)}${task.name}${tail}`]);
  }
  // A terminal combines both outputs of a task, in a random order.
  if (context.terminal) for (const part of parts.values()) part.sort();
  return { lines, blocks: [free([...parts.values()])] };
}
