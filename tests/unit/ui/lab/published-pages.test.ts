import { expect, test } from 'vitest';
import { publishedPages } from '../../../../src/ui/lab/browser/published-pages.ts';
import type { ServiceView } from '../../../../src/lab/index.ts';
import { service, task, viewOf } from '../view.ts';

const ports = (...of: [mode: string, port: number, protocol?: string][]): Partial<ServiceView> => ({
  ports: of.map(([PublishMode, PublishedPort, Protocol = 'tcp']) => ({
    PublishMode,
    PublishedPort,
    TargetPort: 8000,
    Protocol,
  })),
});

test('a published port has an address once a task runs: on any node, in host mode where the task is', () => {
  const services = [
    service('s-idle', 'idle', ports(['ingress', 90])),
    service('s-web', 'web', ports(['ingress', 80], ['ingress', 53, 'udp'], ['host', 8080])),
  ];
  const hostPorts = [{ Protocol: 'tcp', TargetPort: 8000, PublishedPort: 8080, PublishMode: 'host' }];
  const tasks = [task('t1', 'web', 1, 'n2', { hostPorts }), task('t2', 'idle', 1, 'n1', { state: 'starting' })];
  expect(publishedPages(viewOf({ services, tasks }))).toEqual([
    'http://192.168.99.101/',
    'http://192.168.99.102:8080/',
  ]);
  expect(publishedPages({ ...viewOf({}), swarm: undefined })).toEqual([]);
});
