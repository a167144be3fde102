import { defaultPath, type Image, type ImageConfig, type ImageFile } from '../image.ts';
import { databaseImages } from './databases.ts';
import { optionsFor, plainEntrypoint, Programs, script, setOf } from './programs.ts';
import { votingImages } from './voting.ts';
import { webImages } from './web.ts';

/*
 * The images that the recorded lessons use, made from real programs. A tag only names an image: the program has the
 * version that Debian or conda-forge provides. As in the emulator, hosts have to pull the less common ones.
 */

const image = (name: string, files: ImageFile[], config: ImageConfig): Image => ({
  name,
  files,
  config: { Env: [defaultPath], ...config },
});

const pulled = (name: string, files: ImageFile[], config: ImageConfig): Image => ({
  ...image(name, files, config),
  preloaded: false,
});

const entrypoint = plainEntrypoint('/usr/local/bin/docker-entrypoint.sh');

const registryConfig =
  'version: 0.1\nstorage:\n  filesystem:\n    rootdirectory: /var/lib/registry\nhttp:\n  addr: :5000\n';

function servers(programs: Programs): Image[] {
  // Debian's redis-server is a link to this program, which acts on the name that it is called by.
  const redis = [
    ...programs.unpacked('/usr/bin/redis-check-rdb', '/usr/local/bin/redis-server'),
    script('/usr/local/bin/docker-entrypoint.sh', optionsFor('redis-server'), 'exec "$@"'),
  ];
  const registry = [
    ...programs.unpacked('/usr/bin/docker-registry', '/bin/registry'),
    script('/entrypoint.sh', 'exec registry serve "$@"'),
    { path: '/etc/docker/registry/config.yml', content: registryConfig },
  ];
  const traefik = [...programs.unpacked('/usr/bin/traefik'), script('/entrypoint.sh', 'exec traefik "$@"')];
  return [
    ...['latest', '7', 'alpine'].map((tag) =>
      image(`redis:${tag}`, redis, {
        Entrypoint: ['docker-entrypoint.sh'],
        Cmd: ['redis-server', '--protected-mode', 'no'],
        ExposedPorts: setOf('6379/tcp'),
        Volumes: setOf('/data'),
        WorkingDir: '/data',
      }),
    ),
    ...['2', '2.6'].map((tag) =>
      image(`registry:${tag}`, registry, {
        Entrypoint: ['/entrypoint.sh'],
        Cmd: ['/etc/docker/registry/config.yml'],
        ExposedPorts: setOf('5000/tcp'),
        Volumes: setOf('/var/lib/registry'),
      }),
    ),
    pulled('traefik:v3.6', traefik, { Entrypoint: ['/entrypoint.sh'], ExposedPorts: setOf('80/tcp') }),
  ];
}

function monitoring(programs: Programs): Image[] {
  const prometheus = [...programs.unpacked('/usr/bin/prometheus'), ...programs.unpacked('/usr/bin/promtool')];
  const alertmanager = [
    ...programs.unpacked('/usr/bin/prometheus-alertmanager', '/usr/bin/alertmanager'),
    // Debian's build reads its templates from there.
    programs.data('/usr/share/prometheus/alertmanager'),
  ];
  return [
    pulled('prom/prometheus:latest', prometheus, {
      Entrypoint: ['/usr/bin/prometheus'],
      Cmd: ['--config.file=/etc/prometheus/prometheus.yml', '--storage.tsdb.path=/prometheus'],
      ExposedPorts: setOf('9090/tcp'),
      Volumes: setOf('/prometheus'),
    }),
    pulled('prom/node-exporter:latest', programs.unpacked('/usr/bin/prometheus-node-exporter'), {
      Entrypoint: ['/usr/bin/prometheus-node-exporter'],
      ExposedPorts: setOf('9100/tcp'),
    }),
    pulled('prom/alertmanager:latest', alertmanager, {
      Entrypoint: ['/usr/bin/alertmanager'],
      Cmd: ['--config.file=/etc/alertmanager/alertmanager.yml', '--storage.path=/alertmanager'],
      ExposedPorts: setOf('9093/tcp'),
      Volumes: setOf('/alertmanager'),
    }),
  ];
}

function tools(programs: Programs): Image[] {
  const python = [
    ...programs.unpacked('/usr/bin/python3.11', '/usr/local/bin/python3'),
    programs.data('/usr/lib/python3.11', '/usr/local/lib/python3.11'),
    // The shop's database login needs OpenSSL's hashes.
    programs.data('/usr/lib/x86_64-linux-gnu/libcrypto.so.3'),
  ];
  return [
    pulled('python:3.13-alpine', python, { Cmd: ['python3'] }),
    image('alpine:latest', programs.unpacked('/usr/bin/busybox', '/bin/busybox'), { Cmd: ['/bin/sh'] }),
    image('ubuntu:14.04', programs.installed('bash'), { Cmd: ['bash'] }),
    // The lessons use this image only for its htpasswd.
    image('httpd:2.4', programs.unpacked('/usr/bin/htpasswd'), { Cmd: ['htpasswd'] }),
    pulled('docker:cli', [entrypoint, ...programs.installed('docker')], { Entrypoint: ['docker-entrypoint.sh'] }),
  ];
}

/** Neither Debian nor conda-forge has MySQL 5.7 or Portainer. The lessons only need them to start, or to fail without a password file. */
function standIns(): Image[] {
  const idle = ["trap 'exit 0' TERM", 'sleep 1d & wait'];
  const readPassword = '[ -z "$MYSQL_ROOT_PASSWORD_FILE" ] || cat "$MYSQL_ROOT_PASSWORD_FILE" > /dev/null || exit 1';
  return [
    image('mysql:5.7', [entrypoint, script('/usr/local/bin/mysqld', readPassword, ...idle)], {
      Entrypoint: ['docker-entrypoint.sh'],
      Cmd: ['mysqld'],
      ExposedPorts: setOf('3306/tcp', '33060/tcp'),
      Volumes: setOf('/var/lib/mysql'),
    }),
    pulled('portainer/portainer-ce:latest', [script('/portainer', ...idle)], {
      Entrypoint: ['/portainer'],
      ExposedPorts: setOf('8000/tcp', '9000/tcp', '9443/tcp'),
      Volumes: setOf('/data'),
    }),
  ];
}

/**
 * The images that are assembled for scenarios with `# images: real`. The demo/ images are built on two of them.
 * @throws Error if `install.sh` has not unpacked the programs
 */
export function realImages(): Image[] {
  const programs = new Programs();
  const sets = [webImages, servers, databaseImages, votingImages, monitoring, tools, standIns];
  return sets.flatMap((set) => set(programs));
}
