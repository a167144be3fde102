import { describe, expect, it } from 'vitest';
import { rehearse, type Rehearsal } from '../../../../src/features/rehearsal/model/index.ts';
import { deployed, noRetries, oneHost, stackOf } from './stacks.ts';

/** A stack with nginx, these locations, and a health check that requests `/check`. */
const checked = (locations: string, filter = ''): [string, Record<string, string>] => [
  `services:
  web:
    image: nginx:1.27
    ports: ["80:80"]
    volumes: ["./site.conf:/etc/nginx/conf.d/default.conf"]
    healthcheck: { test: "curl -fs localhost/check ${filter}", interval: 30s, retries: 1 }
    deploy: { ${noRetries} }
`,
  { 'site.conf': `server { listen 80; ${locations} }` },
];

const traefik = (...flags: readonly string[]): string => `services:
  proxy:
    image: traefik:v3.5
    ports: ["80:80"]
    command: ${JSON.stringify(flags)}
    deploy: { ${noRetries} }
`;

const failures = ({ findings }: Rehearsal): string[] =>
  findings.flatMap(({ kind, weight }) => (weight === 'serious' && /up$|health|port$/.test(kind) ? kind : []));

function expectUp(rehearsal: Rehearsal): void {
  expect(rehearsal).toMatchObject({ upAfter: expect.any(Number), notUp: [], silentPorts: [] });
}

function expectUnchecked(rehearsal: Rehearsal, ...services: readonly string[]): void {
  expect(rehearsal.notUp).toEqual([]);
  expect(failures(rehearsal)).toEqual([]);
  expect(rehearsal.unchecked?.map(({ service }) => service).sort()).toEqual(services);
  for (const service of services) expect(rehearsal.untried.map(({ en }) => en).join()).toContain(service);
}

describe('what Swarmbox does not emulate', () => {
  it('passes a health check on stub_status', async () => {
    expectUp(await deployed(...checked('location /check { stub_status; }', '| grep Active')));
  });

  it('passes a health check on a FastCGI location', async () => {
    expectUp(await deployed(...checked('location / { fastcgi_pass 127.0.0.1:9000; }')));
  });

  it('does not count a refused request as a lost one', async () => {
    expectUp(await deployed(...checked('location /check { return 200; } location / { auth_request /check; }')));
  });

  it('is not reported as a failure in any trial when a health check depends on it', async () => {
    const stack = stackOf(...checked('location / { limit_except GET { deny all; } }'));
    const rehearsal = await rehearse({ name: 'shop', stack, ...oneHost });
    expectUnchecked(rehearsal, 'web');
    expect(rehearsal.findings.filter(({ service, moment }) => service === 'web' && moment)).toEqual([]);
  });

  it('does not fail a service that needs an unchecked one', async () => {
    const text = `services:
  api: { image: "node:22", command: ["node", "-e", "serve()"], deploy: { ${noRetries} } }
  web: { image: "nginx:1.27", volumes: ["./site.conf:/etc/nginx/conf.d/default.conf"], deploy: { ${noRetries} } }
`;
    const site = 'server { location / { proxy_pass http://api; } }';
    expectUnchecked(await deployed(text, { 'site.conf': site }), 'api', 'web');
  });

  it('does not hide a health check that really fails', async () => {
    expect(failures(await deployed(...checked('gzip on;')))).toEqual(['unhealthy']);
  });
});

describe('a variable without a value', () => {
  const web = '--entrypoints.web.address=:80';

  it('leaves an option of Traefik at its default', async () => {
    expectUp(await deployed(traefik(web, '--api.insecure=${OPEN}', '--serversTransport.maxIdleConnsPerHost=$IDLE')));
  });

  it('is not reported as a failure when its invented value stops a program', async () => {
    expectUnchecked(await deployed(traefik('${MORE}', web)), 'proxy');
  });

  it('is not reported as a failure when it may be the port', async () => {
    expect(failures(await deployed(traefik('--entrypoints.web.address=:${WEB_PORT}')))).toEqual([]);
  });

  it('does not hide a mistake in the file', async () => {
    expect(failures(await deployed(traefik(web, '--api.insecure=yes', '--log.level=${LEVEL}')))).toEqual(['not-up']);
  });
});
