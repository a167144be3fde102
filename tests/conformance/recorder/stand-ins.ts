import { execFileSync } from 'node:child_process';
import { defaultPath, type Image, type ImageFile } from './image.ts';

/*
 * The default images. They have the names, entrypoints, commands, ports and volumes of real ones, but run shell scripts
 * on BusyBox. tests/conformance/images.ts has their counterparts for the emulator.
 */

/** The base layer of every image. */
export function busyBoxFiles(busybox: string): ImageFile[] {
  const applets = execFileSync(busybox, ['--list'], { encoding: 'utf8' }).trim().split('\n');
  const folders = 'dev home lib proc root run sbin sys usr/bin usr/sbin usr/local/bin usr/share var/lib var/log';
  return [
    ...folders.split(' ').map((name): ImageFile => ({ path: `/${name}`, folder: true })),
    { path: '/tmp', folder: true, mode: 0o1777 },
    { path: '/bin/busybox', copy: busybox },
    ...applets.filter((name) => name !== 'busybox').map((name) => ({ path: `/bin/${name}`, link: '/bin/busybox' })),
    { path: '/etc/passwd', content: 'root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/home:/bin/false\n' },
    { path: '/etc/group', content: 'root:x:0:\nnogroup:x:65534:\n' },
  ];
}

const script = (path: string, ...lines: string[]): ImageFile => ({
  path,
  content: ['#!/bin/sh', ...lines, ''].join('\n'),
  mode: 0o755,
});

/** A program that prints a line and waits to be stopped. */
const daemon = (name: string, banner: string, ...checks: string[]): ImageFile =>
  script(
    `/usr/local/bin/${name}`,
    ...checks,
    "trap 'exit 0' TERM INT QUIT",
    `echo '${banner}'`,
    'while :; do sleep 3600 & wait $!; done',
  );

/** A program that serves `page` on port 80. The shell expands the page first. */
const webServer = (name: string, page: string, ...log: string[]): ImageFile =>
  script(
    `/usr/local/bin/${name}`,
    'mkdir -p /www',
    `cat > /www/index.html <<END\n${page}\nEND`,
    ...log,
    "trap 'kill $P; exit 0' TERM INT QUIT WINCH",
    'httpd -f -p 80 -h /www & P=$!',
    'wait $P',
  );

const entrypoint = (folder: string): ImageFile => script(`${folder}/docker-entrypoint.sh`, 'exec "$@"');

const welcome = (version: string): string => `<!DOCTYPE html>
<html>
<head><title>Welcome to nginx!</title></head>
<body><h1>Welcome to nginx!</h1><p>nginx/${version}</p></body>
</html>`;

const nginxCommand = ['nginx', '-g', 'daemon off;'];

const nginx = (tag: string, version: string): Image => ({
  name: `nginx:${tag}`,
  files: [
    entrypoint(''),
    webServer(
      'nginx',
      welcome(version),
      "echo '/docker-entrypoint.sh: Configuration complete; ready for start up'",
      `echo '[notice] 1#1: nginx/${version}' >&2`,
    ),
  ],
  config: {
    Entrypoint: ['/docker-entrypoint.sh'],
    Cmd: nginxCommand,
    Env: [defaultPath, `NGINX_VERSION=${version}`],
    ExposedPorts: { '80/tcp': {} },
    StopSignal: 'SIGQUIT',
  },
});

const oldNginx = (tag: string, version: string): Image => ({
  name: `nginx:${tag}`,
  files: [webServer('nginx', welcome(version))],
  config: {
    Cmd: nginxCommand,
    Env: [defaultPath, `NGINX_VERSION=${version}`],
    ExposedPorts: { '443/tcp': {}, '80/tcp': {} },
  },
});

const redis = (tag: string, version: string): Image => ({
  name: `redis:${tag}`,
  files: [entrypoint('/usr/local/bin'), daemon('redis-server', `1:M * Server started, Redis version ${version}`)],
  config: {
    Entrypoint: ['docker-entrypoint.sh'],
    Cmd: ['redis-server'],
    Env: [defaultPath, `REDIS_VERSION=${version}`],
    ExposedPorts: { '6379/tcp': {} },
    Volumes: { '/data': {} },
    WorkingDir: '/data',
  },
});

const requirePassword = `if [ -z "$MYSQL_ROOT_PASSWORD$MYSQL_ROOT_PASSWORD_FILE$MYSQL_ALLOW_EMPTY_PASSWORD$MYSQL_RANDOM_ROOT_PASSWORD" ]; then
echo '[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified
    You need to specify one of the following as an environment variable:
    - MYSQL_ROOT_PASSWORD
    - MYSQL_ALLOW_EMPTY_PASSWORD
    - MYSQL_RANDOM_ROOT_PASSWORD' >&2
exit 1
fi`;

export const standIns: readonly Image[] = [
  {
    name: 'alicek106/book:hostname',
    files: [webServer('apachectl', '<p>Hello,  my name is $(hostname)</p>')],
    config: {
      Cmd: ['/bin/sh', '-c', 'exec apachectl -DFOREGROUND'],
      Env: [defaultPath],
      ExposedPorts: { '80/tcp': {} },
    },
  },
  {
    name: 'alpine:latest',
    files: [{ path: '/etc/alpine-release', content: '3.19.1\n' }],
    config: { Cmd: ['/bin/sh'], Env: [defaultPath] },
  },
  {
    name: 'busybox:latest',
    files: [{ path: '/etc/busybox-release', content: '1.36\n' }],
    config: { Cmd: ['sh'], Env: [defaultPath] },
  },
  {
    name: 'crashy:latest',
    files: [script('/usr/local/bin/crash', 'echo starting', 'sleep 2', "echo 'fatal: cannot go on' >&2", 'exit 1')],
    config: { Cmd: ['crash'], Env: [defaultPath] },
  },
  {
    name: 'crashy:unhealthy',
    files: [daemon('serve', 'up, but not well')],
    config: {
      Cmd: ['serve'],
      Env: [defaultPath],
      Healthcheck: { Test: ['CMD-SHELL', 'echo probe failed; exit 1'], Interval: 2e9, Timeout: 2e9, Retries: 2 },
    },
  },
  {
    name: 'hello-world:latest',
    files: [
      script(
        '/hello',
        'echo',
        "echo 'Hello from Docker!'",
        "echo 'This message shows that your installation appears to be working correctly.'",
      ),
    ],
    config: { Cmd: ['/hello'], Env: [defaultPath] },
    preloaded: false,
  },
  {
    name: 'httpd:2.4',
    files: [
      webServer(
        'httpd-foreground',
        '<html><body><h1>It works!</h1></body></html>',
        "echo '[mpm_event:notice] Apache/2.4.58 (Unix) configured -- resuming normal operations' >&2",
      ),
    ],
    config: {
      Cmd: ['httpd-foreground'],
      Env: [defaultPath.replace('=', '=/usr/local/apache2/bin:'), 'HTTPD_VERSION=2.4.58'],
      ExposedPorts: { '80/tcp': {} },
      StopSignal: 'SIGWINCH',
      WorkingDir: '/usr/local/apache2',
    },
  },
  {
    name: 'mysql:5.7',
    files: [entrypoint('/usr/local/bin'), daemon('mysqld', '[Note] mysqld: ready for connections.', requirePassword)],
    config: {
      Entrypoint: ['docker-entrypoint.sh'],
      Cmd: ['mysqld'],
      Env: [defaultPath, 'MYSQL_MAJOR=5.7', 'MYSQL_VERSION=5.7.44-1.el7'],
      ExposedPorts: { '3306/tcp': {}, '33060/tcp': {} },
      Volumes: { '/var/lib/mysql': {} },
    },
  },
  oldNginx('1.10', '1.10.3-1~jessie'),
  oldNginx('1.11', '1.11.13-1~jessie'),
  nginx('1.25', '1.25.5'),
  { ...nginx('alpine', '1.27.0'), preloaded: false },
  nginx('latest', '1.27.0'),
  redis('3.0.6', '3.0.6'),
  redis('3.0.7', '3.0.7'),
  redis('latest', '7.2.4'),
  {
    name: 'registry:2.6',
    files: [script('/entrypoint.sh', 'exec registry serve "$@"'), daemon('registry', 'msg="listening on [::]:5000"')],
    config: {
      Entrypoint: ['/entrypoint.sh'],
      Cmd: ['/etc/docker/registry/config.yml'],
      Env: [defaultPath],
      ExposedPorts: { '5000/tcp': {} },
      Volumes: { '/var/lib/registry': {} },
    },
  },
];
