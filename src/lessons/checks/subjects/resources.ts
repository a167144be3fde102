import { condition, option, property, state, type Subject } from '../subject.ts';
import * as is from '../values.ts';

export const container: Subject = {
  type: is.name,
  description: 'A container started with `docker run`.',
  example: '{ container: probe, host: swarm-manager }',
  fields: {
    host: condition(is.host, 'The container is running on this host.', ({ name }, host) => ['ctr', host, name]),
    'on-overlay': state(is.yes, 'The container is running and attached to an overlay network.', 'attached'),
  },
};

export const network: Subject = {
  type: is.name,
  description: 'A network of the swarm. Without other fields: it exists and is an overlay network.',
  example: '{ network: backend, driver: overlay, subnet: 10.0.9.0/24 }',
  alone: ({ name, options }) => ['net', name, options['driver'] ?? 'overlay', options['subnet']],
  fields: {
    driver: option(is.name, "The network's driver; the default is `overlay`."),
    subnet: option(is.matching('subnet', 'a subnet, such as 10.0.9.0/24', /^[\da-f.:]+\/\d+$/), 'Its subnet.'),
  },
};

export const volume: Subject = {
  type: is.name,
  description: 'A volume. Without other fields: some host has it.',
  example: '{ volume: notes, host: swarm-worker1 }',
  alone: ({ name }) => ['volumes', name, '>=', 1],
  fields: {
    host: condition(is.host, 'This host has the volume.', ({ name }, host) => ['vol', host, name]),
    hosts: property(is.count, 'How many hosts have a volume of this name.', 'volumes'),
    'in-use-on': condition(is.host, 'A running container on this host mounts the volume.', ({ name }, host) => [
      'inUse',
      host,
      name,
    ]),
    'swarm-backup': condition(
      is.path,
      "This archive in the volume holds a manager's `swarm` directory, packed while Docker was stopped; the volume needs the label `shown=20000`.",
      ({ name, options }, path) => ['backedUp', name, path, options['shown-as'] ?? path],
      { takes: ['shown-as'] },
    ),
    'shown-as': option(is.path, 'The path under which learners know the archive.'),
    pushed: property(
      is.image,
      "This image was pushed to a registry that keeps the repository's `_manifests/tags` directory in the volume.",
      'pushed',
    ),
  },
};

export const secret: Subject = {
  type: is.name,
  description: 'A secret. Without other fields: it exists.',
  example: '{ secret: db_password, exists: false }',
  alone: ({ name }) => ['secret', name],
  fields: {
    exists: condition(is.flag, 'The secret exists, or does not.', ({ name }, exists) => [
      exists ? 'secret' : 'noSecret',
      name,
    ]),
  },
};

export const config: Subject = {
  type: is.name,
  description: 'A config. Without other fields: it exists.',
  example: "{ config: site, contains: 'level: debug' }",
  alone: ({ name }) => ['config', name],
  fields: { contains: property(is.text, 'The config contains this text.', 'config') },
};

export const file: Subject = {
  type: is.path,
  description:
    'A file on a host, in the containers of a service, or in a volume. Without other fields: the first host has it.',
  example: '{ file: /root/shop.yml, contains: start-first }',
  alone: ({ name, options, hosts }) => ['hostFile', options['host'] ?? hosts[0], name],
  exclusive: ['host', 'service', 'volume'],
  fields: {
    contains: condition(
      is.text,
      'The file contains this text.',
      ({ name, options: { host, service, volume }, hosts }, text) => {
        if (service) return ['file', service, name, text];
        return volume ? ['stored', volume, name, text] : ['hostFile', host ?? hosts[0], name, text];
      },
      { takes: ['service', 'volume'] },
    ),
    host: option(is.host, "Looks on this host; the default is the lab's first host."),
    service: option(is.name, 'Looks in every running task of this service; the file must be a config or in a volume.'),
    volume: option(is.name, "Looks in this volume on any host; the path starts at the volume's root."),
  },
};

export const run: Subject = {
  type: is.text,
  description: 'A shell command, which runs in a copy of the lab. Without other fields: it succeeds on the first host.',
  example: '{ run: curl -s localhost, prints: Welcome }',
  alone: ({ name, options: { host, ...expected }, hosts }) => ['runs', host ?? hosts[0], name, expected],
  fields: {
    prints: option(is.text, 'Its standard output or standard error contains this text.'),
    exit: option(is.whole('number', 0, 255), 'Its exit code; the default is 0, or any code if you give `prints`.'),
    host: option(is.host, "Runs it on this host; the default is the lab's first host."),
  },
};

export const database: Subject = {
  type: is.name,
  description: "A PostgreSQL service that keeps its data in a volume, such as the voting app's.",
  example: '{ database: app_db, password: postgres }',
  fields: {
    password: property(is.text, 'The database was initialized with this password.', 'opens'),
    votes: property(is.minimum, 'The `votes` table has this many rows.', 'votes'),
    'votes-survived': state(is.yes, 'The votes are still there after the container was replaced.', 'outlived'),
  },
};
