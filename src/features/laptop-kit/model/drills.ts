import type { Text } from '../../../i18n/text.ts';
import type { Drill } from '../../../lab/index.ts';
import { goalOf } from '../../../lessons/checks/definitions/combinations.ts';
import { drillOf } from '../../../lessons/model/drills.ts';
import type { Step } from '../../../lessons/model/schema.ts';
import { shellWord } from '../../../shell/shell-word.ts';
import { powerCommand } from './kit.ts';
import { powerTask, type Task } from './tasks.ts';

/* The kit has no button that runs a test, so the learner stages its drills by hand. */

export interface Requirement {
  readonly title: Text;
  /** In order. Empty if it's no drill. */
  readonly tasks: readonly Task[];
}

/** The orders that the site has confirmed, on the customers' host. */
const confirmed = '/tmp/orders';

const seconds = (micros: number): string => String(micros / 1_000_000);

function customerLoop(host: string, { port, expect, orders }: Drill): string {
  const visit = `curl -s -m 4 ${host}:${port} | grep -q ${shellWord(expect)}`;
  const order = `curl -sf -m 4 -o /dev/null -d $order ${host}:${port}${orders}`;
  return `while sleep 0.5; do order=order-$RANDOM$RANDOM; ${visit} && ${order} && echo $order >&3 && printf . || printf X; done 3> ${confirmed}`;
}

/** The learner has to find out which host it is. */
const unnamedPowerTask = ({ host, on }: NonNullable<Drill['events'][number]['power']>): Task => ({
  kind: on ? 'powerOnAgain' : host === '*' ? 'powerOffEach' : 'powerOffHostOf',
  values: { service: host.slice(1) },
  command: powerCommand('HOST', on),
});

function drillTasks(drill: Drill, hosts: readonly string[]): Task[] {
  const { before, events, port, orders } = drill;
  const off = new Set<string>();
  const stage = ({ title, power, beforeBackupOf, leak, run, within, wait }: Drill['events'][number]): Task[] => {
    const tasks: Task[] = beforeBackupOf === undefined ? [] : [{ kind: 'beforeBackup' }];
    if (leak !== undefined) tasks.push({ kind: 'leak', values: { service: leak } });
    if (power && /^[*@]/.test(power.host)) tasks.push(unnamedPowerTask(power));
    else if (power) {
      if (power.on) off.delete(power.host);
      else off.add(power.host);
      tasks.push(powerTask(power.host, power.on));
    }
    if (run !== undefined) {
      const up = hosts.filter((host) => !off.has(host));
      tasks.push({
        kind: within ? 'eventWithin' : 'event',
        title,
        values: { host: up.find((host) => host.includes('manager')) ?? up[0]!, n: seconds(within ?? 0) },
        // The subshell keeps a `cd` or an `export` out of the learner's shell.
        command: `( ${run.trim().replaceAll('\n', '; ')} ) && echo OK`,
      });
    }
    return wait ? [...tasks, { kind: 'wait', values: { n: seconds(wait) } }] : tasks;
  };
  const host = hosts.find((name) => [...before, ...events].every(({ power }) => power?.host !== name)) ?? hosts[0]!;
  const countLost = `sort ${confirmed} | comm -23 - <(curl -s ${host}:${port}${orders} | sort) | wc -l`;
  return [
    // A quiet preparation only checks that the test can run.
    ...before.filter(({ quiet }) => !quiet).flatMap(stage),
    { kind: 'customers', values: { host }, command: customerLoop(host, drill) },
    ...events.flatMap(stage),
    { kind: 'lostOrders', command: countLost },
    ...[...off].map((name) => powerTask(name, true)),
  ];
}

/** What the test of a step requires; nothing if the step has no drills. */
export function requirementsOf({ checks }: Step, hosts: readonly string[]): Requirement[] {
  if (!checks.some(drillOf)) return [];
  return checks.map((check) => {
    const drill = drillOf(check);
    return { title: goalOf(check), tasks: drill ? drillTasks(drill, hosts) : [] };
  });
}
