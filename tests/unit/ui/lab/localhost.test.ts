import { expect, test } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';
import { insteadOfLocalhost } from '../../../../src/ui/lab/browser/localhost.ts';

test("localhost leads to a node's address, at the port that a service publishes", async () => {
  const lab = createLab(headerOf(topologyOf({ nodes: 2, managers: 1, swarm: true }), 'localhost'));
  const onWorker = '--constraint node.role==worker -p published=9090,target=80,mode=host';
  await runCommand(
    lab,
    'swarm-manager',
    `docker service create -p 3000:80 nginx; docker service create ${onWorker} nginx`,
  );
  const instead = (address: string) => insteadOfLocalhost(address, lab.view());
  expect(instead('localhost:3000/a?b')).toEqual({
    url: 'http://192.168.99.101:3000/a?b',
    port: 3000,
    isPublished: true,
  });
  expect(instead('http://127.0.0.1:9090')?.url).toBe('http://192.168.99.102:9090/');
  // Port 80 is the containers'.
  expect(instead('http://localhost/')?.url).toBe('http://192.168.99.101:3000/');
  expect(instead('https://localhost/')).toEqual({ url: 'https://192.168.99.101/', port: 443, isPublished: false });
  expect(instead('http://localhost.example/')).toBeUndefined();
  expect(instead('http://192.168.99.101:1/')).toBeUndefined();
});
