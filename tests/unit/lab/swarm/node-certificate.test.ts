import { expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';

const show = 'openssl x509 -noout -dates -subject -issuer -in /var/lib/docker/swarm/certificates/swarm-node.crt';

it("a node's certificate shows its role and until when it is valid", async () => {
  const lab = createLab(headerOf(topologyOf({ nodes: 2, managers: 1, swarm: true }), 'certificate'));
  const run = async (host: string, line: string) => (await runCommand(lab, host, line)).stdout;
  const cluster = (await run('swarm-manager', "docker info -f '{{.Swarm.Cluster.ID}}'")).trim();
  const node = (await run('swarm-worker1', "docker info -f '{{.Swarm.NodeID}}'")).trim();
  expect(await run('swarm-worker1', show)).toBe(
    `subject=O = ${cluster}, OU = swarm-worker, CN = ${node}\nissuer=CN = swarm-ca\nnotBefore=Nov  2 07:59:00 2026 GMT\nnotAfter=Jan 31 08:59:00 2027 GMT\n`,
  );
  await run(
    'swarm-manager',
    'docker swarm update --cert-expiry 48h; docker swarm ca --rotate -q; docker node promote swarm-worker1; sleep 20',
  );
  const renewed = await run('swarm-worker1', show);
  expect(renewed).toContain('OU = swarm-manager');
  expect(renewed).toContain('notAfter=Nov  4 09:00:00 2026 GMT');
});
