/*
 * `npm run bench`: time and memory for swarms of different sizes. Each measurement runs in a process of its own with at most
 * 1.5 GB of heap. See docs/contributing/performance.md for the options and the output.
 */
import { execFileSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import type { Report as BackReport } from './back.ts';
import type { Report as ClientReport } from './client.ts';
import type { Report as GrowthReport } from './growth.ts';
import type { Report as IdleReport } from './idle.ts';
import { median } from './measure.ts';
import type { Report as MeshReport } from './mesh.ts';
import type { Phase, Report } from './scale.ts';

const { values } = parseArgs({ options: { quick: { type: 'boolean' }, runs: { type: 'string' } } });
const quick = values.quick ?? false;
const runs = Number(values.runs ?? 3);
const HEAP = 1500;
/** With this many tasks or more, a measurement runs only once. */
const BIG = 20_000;

function child(script: string, ...args: readonly (string | number)[]): unknown {
  const file = new URL(script, import.meta.url).pathname;
  const options = [`--max-old-space-size=${String(HEAP)}`, '--expose-gc', file, ...args.map(String)];
  return JSON.parse(execFileSync(process.execPath, options, { encoding: 'utf8' }));
}

/** The phases of a measurement, with the medians of several runs. */
function phases(tasks: number, ...args: readonly (string | number)[]): Phase[] {
  const reports = Array.from({ length: tasks >= BIG ? 1 : runs }, () => child('scale.ts', ...args) as Report);
  return (reports[0] as Report).phases.map((phase, i) => {
    const middle = (key: 'busy' | 'garbage' | 'heap' | 'virtual' | 'events'): number =>
      median(reports.map((report) => (report.phases[i] as Phase)[key]));
    return {
      name: phase.name,
      busy: middle('busy'),
      garbage: middle('garbage'),
      heap: middle('heap'),
      virtual: middle('virtual'),
      events: middle('events'),
    };
  });
}

const row = (...cells: readonly (string | number)[]): void =>
  console.log(cells.map((cell, i) => (i === 0 ? String(cell).padEnd(34) : String(cell).padStart(11))).join(''));

function show(title: string, { busy, garbage, heap, virtual }: Phase, per: number): void {
  const cells = [(busy / 1000).toFixed(2), (garbage / 1000).toFixed(2), virtual.toFixed(1)];
  row(title, ...cells, (busy / per).toFixed(3), (heap / 2 ** 20).toFixed(0));
}

const sizes = [
  [3, 1, 30],
  [3, 1, 60],
  [100, 1, 1000],
  [100, 1, 2000],
  [1000, 1, 10_000],
  [1000, 3, 10_000],
  [1000, 7, 10_000],
  [1000, 1, 20_000],
  [5000, 1, 100_000],
] as const;

console.log('Swarm without engines: starting and stopping a task only takes time.');
row('', 'busy s', 'garbage s', 'virtual s', 'ms each', 'heap MB');
const perTask = new Map<number, number>();
for (const [nodes, managers, tasks] of sizes) {
  if (quick && nodes > 100) continue;
  const [form, converge] = phases(tasks, 'form', nodes, managers, tasks) as [Phase, Phase];
  const title = `${String(nodes)} nodes, ${String(managers)} manager${managers > 1 ? 's' : ''}`;
  show(`${title}: form`, form, nodes);
  show(`  ${String(tasks)} tasks`, converge, tasks);
  if (managers === 1) perTask.set(tasks, converge.busy / tasks);
}
const [some, most] = [perTask.get(10_000), perTask.get(100_000)];
if (some && most) console.log(`a task among 100,000 costs ${(most / some).toFixed(2)}× one among 10,000`);

const updated = quick ? 1000 : 10_000;
const [, , update] = phases(updated, 'update', updated / 20, 1, updated) as [Phase, Phase, Phase];
show(`rolling update of ${String(updated)} tasks`, update, updated);

console.log('\nWhole labs, with engines and view.');
const engines = child('idle.ts', 'engines', 100, 1000) as IdleReport;
console.log(`100 engines, 1000 tasks: ${(engines.busy / 1000).toFixed(2)} s, ${String(engines.events)} events`);
for (const [managers, workers] of [
  [1, 2],
  [3, 2],
  [7, 0],
] as const) {
  const speeds = Array.from({ length: runs }, () => (child('idle.ts', 'idle', managers, workers) as IdleReport).speed);
  console.log(
    `idle, ${String(managers)} manager${managers > 1 ? 's' : ''}, ${String(workers)} workers: ${String(Math.round(median(speeds)))} virtual seconds a second`,
  );
}

console.log('\nTen times as much in a lab of ten hosts, until all tasks run.');
row('', '100: s', '1000: s', 'ratio');
for (const [what, title] of [
  ['start', 'tasks of one service'],
  ['update', 'tasks replaced'],
  ['deploy', 'services of a stack'],
  ['again', 'the stack deployed again'],
] as const) {
  const cost = (count: number): number =>
    median(Array.from({ length: runs }, () => (child('growth.ts', what, count) as GrowthReport).busy));
  const [few, many] = [cost(100), cost(1000)];
  row(title, (few / 1000).toFixed(2), (many / 1000).toFixed(2), (many / few).toFixed(1));
}

const { whole, back } = child('back.ts') as BackReport;
console.log(
  `\ngoing back to a moment of a lab: ${back.toFixed(0)} ms, ${((100 * back) / whole).toFixed(0)} % of a whole replay`,
);

const meshed = (what: string, count: number): MeshReport[] =>
  Array.from({ length: runs }, () => child('mesh.ts', what, count) as MeshReport);
const requests = meshed('requests', 4000).map(({ answered, busy }) => (answered / busy) * 1000);
console.log(
  `routing mesh: ${String(Math.round(median(requests)))} requests per second (curl, each recorded in the view)`,
);
const [without, many] = [meshed('containers', 0), meshed('containers', 600)];
const each = (key: 'busy' | 'heap'): number =>
  (median(many.map((report) => report[key])) - median(without.map((report) => report[key]))) / 600;
console.log(
  `an idle container: ${each('busy').toFixed(2)} ms for an hour of virtual time, ${(each('heap') / 1024).toFixed(0)} KB`,
);

const asked = child('client.ts', 100, 10, runs) as ClientReport;
console.log(`\n100 services with 1000 tasks: our client in the lab, and ${asked.client ?? 'no docker client on PATH'}`);
row('', 'ours ms', 'its ms', 'ratio');
for (const { name, ours, real } of asked.commands)
  row(name, ours.toFixed(0), real?.toFixed(0) ?? '-', real === undefined ? '-' : (ours / real).toFixed(2));
