import * as is from './reading/values.ts';

/** What a check is about. Its fields come from the definitions whose kind begins with its name. */
export interface Subject {
  /** The type of the subject's own value. Without one, that value is the mapping of its fields: `swarm: { managers: 3 }`. */
  readonly type?: is.ValueType<string | number>;
  readonly description: string;
  /** A check in YAML, for messages and the reference. */
  readonly example: string;
}

export const subjects = {
  service: { type: is.name, description: 'A service.', example: '{ service: shop, running: 6, image: nginx:1.27 }' },
  tasks: {
    type: is.name,
    description: 'The tasks of a service, as `docker service ps` lists them.',
    example: "{ tasks: web, node: swarm-worker1, running: '>= 2' }",
  },
  stack: { type: is.name, description: 'A stack.', example: '{ stack: shop, services: 3 }' },
  node: {
    type: is.host,
    description: 'A node, as `docker node ls` lists it.',
    example: '{ node: swarm-worker1, availability: drain }',
  },
  host: {
    type: is.host,
    description: 'A machine of the lab, whether or not it is in a swarm.',
    example: '{ host: swarm-worker1, engine: stopped }',
  },
  swarm: {
    description: 'The swarm as a whole. It has no name, so its fields go inside it.',
    example: 'swarm: { managers: 3, ready: 5 }',
  },
  container: {
    type: is.name,
    description: 'A container started with `docker run`.',
    example: '{ container: probe, host: swarm-manager }',
  },
  network: {
    type: is.name,
    description: 'A network of the swarm.',
    example: '{ network: backend, driver: overlay, subnet: 10.0.9.0/24 }',
  },
  volume: { type: is.name, description: 'A volume.', example: '{ volume: notes, host: swarm-worker1 }' },
  secret: { type: is.name, description: 'A secret.', example: '{ secret: db_password, exists: false }' },
  config: { type: is.name, description: 'A config.', example: "{ config: site, contains: 'level: debug' }" },
  file: {
    type: is.path,
    description: 'A file on a host, in the containers of a service, or in a volume.',
    example: '{ file: /root/shop.yml, contains: start-first }',
  },
  run: {
    type: is.text,
    description: 'A shell command, which runs in a copy of the lab.',
    example: '{ run: curl -s localhost, prints: Welcome }',
  },
  printed: {
    type: is.text,
    description: 'Text in a terminal, for a step whose work is to look. Any white space matches any other.',
    example: '{ printed: db_password, by: [ls, find], in: mysql }',
  },
  port: {
    type: is.port,
    description: 'The requests that were sent to a port during the step.',
    example: '{ port: 8080, host: swarm-worker1, answered: 1 }',
  },
  requests: {
    type: is.name,
    description:
      'The requests that were sent to a service during the step. [Visitors](lessons.md#visitors) count only for `failed` and `refused`.',
    example: '{ requests: web, answered-by: 2, failed: 0 }',
  },
  proxy: {
    type: is.name,
    description: 'A service that is a reverse proxy, and the requests that it handled during the step.',
    example: '{ proxy: traefik, forwards-to: shop, port: 443 }',
  },
  database: {
    type: is.name,
    description: "A PostgreSQL service that keeps its data in a volume, such as the voting app's.",
    example: '{ database: app_db, password: postgres }',
  },
} as const satisfies Record<string, Subject>;

export type SubjectName = keyof typeof subjects;
