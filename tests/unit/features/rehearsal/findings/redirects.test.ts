import { expect, it } from 'vitest';
import { deployed } from '../stacks.ts';

it.for([
  `image: traefik:v2.11
    command:
      - --entrypoints.web.address=:80
      - --entrypoints.websecure.address=:443
      - --entrypoints.websecure.http.tls=true
      - --entrypoints.web.http.redirections.entrypoint.to=websecure
    ports: ["80:80", "443:443"]`,
  `image: nginx:1.27
    volumes: [./site.conf:/etc/nginx/conf.d/default.conf]
    ports: ["80:80"]`,
])('takes a redirect to HTTPS for an answer: %#', async (service) => {
  const site = 'server { listen 80; return 301 https://$host$request_uri; }\n';
  const rehearsal = await deployed(`services:\n  edge:\n    ${service}\n`, { 'site.conf': site });
  expect(rehearsal).toMatchObject({ upAfter: expect.any(Number), notUp: [], silentPorts: [] });
});

it('gets an answer from ports that speak other protocols', { tags: 'full' }, async () => {
  const rehearsal = await deployed(
    `services:
  postgres: {image: "postgres:16", environment: [POSTGRES_PASSWORD=a], ports: ["5432:5432"]}
  mysql: {image: "mysql:8", environment: [MYSQL_ROOT_PASSWORD=a], ports: ["3306:3306"]}
  redis: {image: "redis:7", ports: ["6379:6379", "6380:6380"]}
  mongo: {image: "mongo:7", ports: ["27017:27017"]}
  queue: {image: "rabbitmq:3", ports: ["5672:5672"]}
  tls: {image: "portainer/portainer-ce", ports: ["9443:9443"]}
  proxy: {image: "haproxy:2.9", volumes: [./tcp.cfg:/usr/local/etc/haproxy/haproxy.cfg], ports: ["5000:5000"]}
`,
    { 'tcp.cfg': 'listen db\n  mode tcp\n  bind :5000\n  server a redis:6379\n' },
  );
  expect(rehearsal).toMatchObject({ notUp: [], silentPorts: [6380] });
});
