// @module-tag slow
import { beforeAll, describe, expect, it } from 'vitest';
import { rehearse, type Rehearsal } from '../../../../src/features/rehearsal/model/index.ts';
import { adviceIn, findingIn, stackOf, twoHosts } from './stacks.ts';

const text = `services:
  edge:
    image: acme.io/edge:1
    ports:
      - { target: 80, published: 80, mode: host }
    deploy: { mode: global }
  orders-db:
    image: acme.io/clickhouse-server:1
  worker:
    image: alpine:3.19
    command: sh -c 'until nslookup tasks.orders-db; do sleep 1; done; while nslookup tasks.orders-db; do sleep 0.5; done; exit 1'
    deploy: { replicas: 2 }
  init-data:
    image: acme.io/tools:1
    deploy: { restart_policy: { condition: on-failure } }
  logs:
    image: logstash:8.15.0
    ports: ["5044:5044"]
`;

describe('the next release', () => {
  let rehearsal: Rehearsal;
  beforeAll(async () => {
    const release = ['edge', 'orders-db', 'worker', 'init-data'];
    rehearsal = await rehearse({ name: 'shop', stack: stackOf(text), release, skipFixes: true, ...twoHosts });
  });

  it('blames a port of the host for lost requests, where no health check would help', () => {
    expect(rehearsal.findings.map(({ kind }) => kind)).not.toContain('too-early');
    expect(findingIn(rehearsal, 'host-port')).toMatchObject({ service: 'edge', place: { line: 5 } });
  });

  it('does not claim that a database without a volume keeps its data', () => {
    expect(rehearsal.findings.map(({ kind }) => kind)).not.toContain('pause-for-data');
    expect(findingIn(rehearsal, 'pause-for-database').service).toBe('orders-db');
    expect(findingIn(rehearsal, 'no-volume')).toMatchObject({ service: 'orders-db', place: { line: 8 } });
  });

  it('updates the services that it is told to, and reports those without a port too', () => {
    expect(rehearsal.release?.services.find(({ service }) => service === 'logs')?.fewest).toBe(1);
    expect(findingIn(rehearsal, 'pause-for-database')).toMatchObject({ severity: 'warning' });
  });

  it('does not blame the update for tasks that end by themselves', () => {
    const own = rehearsal.findings.filter(({ service }) => service === 'worker');
    expect(own.map(({ kind }) => kind)).not.toContain('gap');
    expect(own.find(({ kind }) => kind === 'ends-meanwhile')).not.toHaveProperty('cure');
  });

  it('advises no second task for work that is done once, and tried again if it fails', () => {
    expect(adviceIn(rehearsal.findings)).not.toContain('init-data');
  });

  it('advises no HTTP check on the input port of Logstash', () => {
    expect(adviceIn(rehearsal.findings)).toContain('localhost:9600');
  });

  it('says what its numbers leave out', () => {
    const untried = rehearsal.untried.map(({ en }) => en).join('\n');
    expect(untried).toMatch(/--force.*download/);
    expect(untried).toContain('public images');
    expect(untried).toContain('chance');
  });
});
