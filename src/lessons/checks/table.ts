import type { Subject } from './subject.ts';
import { host, node, swarm } from './subjects/cluster.ts';
import { config, container, database, file, network, run, secret, volume } from './subjects/resources.ts';
import { service, stack, tasks } from './subjects/services.ts';
import { port, proxy, requests } from './subjects/traffic.ts';
import { seconds, yes } from './values.ts';

/* The table of all checks. The reader, the JSON Schema and docs/reference/checks.md are made from it. */

export const subjects: Readonly<Record<string, Subject>> = {
  service,
  tasks,
  stack,
  node,
  host,
  swarm,
  container,
  network,
  volume,
  secret,
  config,
  file,
  run,
  port,
  requests,
  proxy,
  database,
};

/** Keys that take a check, or a list of checks, in place of a subject. */
export const combinators = {
  all: 'All these checks hold at the same moment; learners see them as one condition.',
  seen: 'The check has held at some moment during the step, even if it no longer does.',
  never: 'The check has not held at any moment during the step.',
} as const;

/** Fields that any check can have. They apply to all of its conditions together. */
export const modifiers = {
  for: { type: seconds, description: 'The check has held without interruption for this long.' },
  confirmed: {
    type: yes,
    description: "The check holds, and not merely because the managers haven't noticed yet that a node is gone.",
  },
} as const;
