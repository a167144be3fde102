const check = (name: string): string =>
  `{ test: 'wget -qO- http://${name}:8000/version', interval: 2s, timeout: 10s, retries: 10 }`;

/**
 * An app with data in a named volume, an unnamed one, a mounted folder and a container's own layer. Without the kernel's
 * IPVS nothing answers at a virtual IP, so the services have none.
 */
export const shop = {
  'compose.yaml': `services:
  api:
    build: .
    restart: always
    init: true
    healthcheck: ${check('api')}
    volumes: [/notes, ./uploads:/uploads]
    networks: [default, edge]
    depends_on: [db]
    deploy: { endpoint_mode: dnsrr }
  site:
    build: .
    hostname: front
    volumes: ['.:/project']
    restart: unless-stopped
    init: true
    healthcheck: ${check('site')}
    deploy: { endpoint_mode: dnsrr }
  db:
    image: postgres:16
    restart: always
    environment: { POSTGRES_PASSWORD: tr0ub4dor-3 }
    volumes: ['data:/var/lib/postgresql/data']
    deploy: { endpoint_mode: dnsrr }
  cache:
    image: redis:7
    restart: always
    deploy: { endpoint_mode: dnsrr }
networks:
  edge: { external: true }
volumes:
  data:
`,
  Dockerfile: 'FROM alpine\nCOPY version /www/\nCMD ["busybox", "httpd", "-f", "-p", "8000", "-h", "/www"]\n',
  version: 'one\n',
  '.env': 'KEY=sunflower\n',
};

/** Swarm has no `group_add`, so `site` stays with Compose. */
export const shopWithVolume = {
  ...shop,
  'compose.override.yaml': 'services: { site: { volumes: [/loose], group_add: [root] } }',
};
