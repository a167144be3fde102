// @module-tag slow
import { expect, it } from 'vitest';
import { rehearse, type Rehearsal } from '../../../../../src/features/rehearsal/model/index.ts';
import { stackOf, twoHosts } from '../stacks.ts';

const site = `services:
  proxy:
    image: traefik:v3.6.1
    command: [--providers.swarm, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: { placement: { constraints: [node.role == manager] } }
  app:
    image: acme/app:1
    healthcheck: { test: ./check }
    deploy:
      update_config: { order: start-first }
      labels:
        - traefik.http.routers.app.rule=Host(\`shop.example\`)
        - traefik.http.services.app.loadbalancer.server.port=80
`;

const deploy = (text: string): Promise<Rehearsal> => rehearse({ name: 'shop', stack: stackOf(text), ...twoHosts });

it("warns that Traefik sends requests to replaced tasks, which the trial's requests can't show", async () => {
  const { findings, release, verdict } = await deploy(site);
  const { fix } = findings.find(({ kind }) => kind === 'stale-tasks')!;
  expect([verdict.outcome, release?.skipsRoutes]).toEqual(['warns', true]);
  expect(fix?.files[0]?.text).toContain('- traefik.swarm.lbswarm=true');
  expect((await deploy(fix!.files[0]!.text)).verdict.outcome).toBe('passes');
});

it("doesn't crash a server with a made-up secret for its settings file", async () => {
  const { findings } = await deploy(`services:
  cache:
    image: redis:7
    command: redis-server /etc/redis.conf
    secrets: [{ source: settings, target: /etc/redis.conf }]
secrets: { settings: { external: true } }`);
  expect(findings.map(({ kind }) => kind)).not.toContain('not-up');
});
