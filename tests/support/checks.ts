import { parse } from 'yaml';
import * as library from '../../src/lessons/checks/definitions/index.ts';
import { allOf, makeCheck, readNamedCheck } from '../../src/lessons/checks/index.ts';
import type { Predicate } from '../../src/lessons/checks/predicate.ts';

const hosts = ['swarm-manager', 'swarm-worker1', 'swarm-worker2', 'swarm-worker3', 'a'];

/** A check as an author writes it, such as `{ service: web, running: 2 }`. @throws if it has a mistake */
export function checkOf(yaml: string): Predicate {
  const report = (_path: unknown, mistake: unknown): never => {
    throw new Error(`${yaml}: ${JSON.stringify(mistake)}`);
  };
  return makeCheck(allOf(readNamedCheck(parse(yaml), { hosts, report }))!, library);
}
