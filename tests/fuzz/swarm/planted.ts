import { check } from '../check.ts';
import { plant, type PlantedFault } from '../../support/planted-faults.ts';
import type * as fuzzer from '../properties.ts';

/*
 * node tests/fuzz/swarm/planted.ts: breaks one rule of the orchestrator at a time, and fails unless the `swarm` property
 * reports each with its usual cases. This shows that the allowances in its rules don't hide them.
 */

const faults: readonly PlantedFault[] = [
  {
    rule: 'scaling down leaves no task too many',
    file: 'swarm/orchestrator/plans.ts',
    from: 'slots.slice(replicas).flat()',
    to: 'slots.slice(replicas + 1).flat()',
  },
  {
    rule: 'an update skips no slot',
    file: 'swarm/orchestrator/plans.ts',
    from: 'rollout: slots.slice(0, replicas)',
    to: 'rollout: slots.slice(1, replicas)',
  },
  {
    rule: "a global service's task leaves a lost node",
    file: 'swarm/orchestrator/plans.ts',
    from: "if (isLost(node)) return stop('shutdown', 'node-lost', tasks);",
    to: 'if (isLost(node)) return [];',
  },
  {
    rule: 'the enforcer checks constraints',
    file: 'swarm/orchestrator/enforcer.ts',
    from: 'if (suits(node, spec) && ',
    to: 'if (',
  },
  {
    rule: 'a start-first turn stops the old task',
    file: 'swarm/orchestrator/rollout.ts',
    from: "if (startFirst && state() === 'running')",
    to: 'if (false)',
  },
  {
    rule: 'a stop-first update creates no task on a drained node',
    file: 'swarm/orchestrator/rollout.ts',
    from: 'if (present.length === 0 && !startFirst && slot.some(wanted))',
    to: 'if (false)',
  },
];

plant(faults);
for (const [i, { rule }] of faults.entries()) {
  await import(`../../support/preload.ts?fault=${i}`);
  const { properties, usualSeed } = (await import(`../properties.ts?fault=${i}`)) as typeof fuzzer;
  const { property, runs } = properties['swarm']!;
  const details = await check(property, {
    seed: usualSeed,
    numRuns: runs,
    endOnFailure: true,
  });
  const found = `case ${details.numRuns}: ${String(details.errorInstance).replaceAll(/\s+/g, ' ').slice(0, 120)}`;
  console.log(details.failed ? `seen   ${rule} (${found})` : `HIDDEN ${rule}`);
  if (!details.failed) process.exitCode = 1;
}
