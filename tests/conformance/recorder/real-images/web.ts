import { packaged, welcome } from '../../../../src/emulator/images/nginx/files.ts';
import { defaultPath, type Image, type ImageFile } from '../image.ts';
import { plainEntrypoint, script, setOf, type Programs } from './programs.ts';

/* The images that are made of nginx: its own, and the lessons' `demo/` servers. They all share one layer. */

const mainConfig = (logs: string, http: string): string =>
  `user nobody nogroup;\npid /run/nginx.pid;\nevents {}\n${logs}\nhttp {\n${http}\n}\n`;

/** The settings of the official image that show in a recording. */
const site = `log_format main '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent '
  '"$http_referer" "$http_user_agent" "$http_x_forwarded_for"';
access_log /dev/stdout main;
keepalive_timeout 65;
types { text/html html; text/plain txt; }
include /etc/nginx/conf.d/*.conf;`;

/** Answers like the emulator's `demo/web`. The version is in the file that the server includes. */
const demoServer = `access_log off;
default_type text/plain;
map $http_x_forwarded_for $client { "" $remote_addr; default $http_x_forwarded_for; }
server {
  listen 80;
  location = /health { if (-f /tmp/sick) { return 500 "sick\\n"; } return 200 "ok\\n"; }
  location / { include /run/answer.conf; }
}`;

const serve = (answer: string, ending = '\\n'): string[] => [
  `echo 'return 200 "${answer}${ending}";' > /run/answer.conf`,
  "exec nginx -c /etc/nginx/demo.conf -g 'daemon off;'",
];

/** BusyBox's httpd runs this for each request to `demo/api`. */
const apiAnswer = script(
  '/srv/api/cgi-bin/index.cgi',
  'DB=${DB:-db:6379}',
  'name=${DB%:*}',
  'if error=$(nc -w 2 "$name" "${DB#*:}" 2>&1 < /dev/null); then',
  String.raw`  printf 'Content-Type: text/plain\r\n\r\napi %s with %s\n' "$(hostname)" "$name"`,
  'else',
  String.raw`  printf 'Status: 502 Bad Gateway\r\nContent-Type: text/plain\r\n\r\n'`,
  '  echo "${error#nc: }"',
  'fi',
);

/** Behaves like the emulator's `demo/pool`. It needs none of Perl's modules, so the socket constants are numbers. */
const pool = String.raw`#!/usr/bin/perl
my ($AF_INET, $SOCK_STREAM, $SOL_SOCKET, $SO_KEEPALIVE) = (2, 1, 1, 9);
my ($name, $port) = split /:/, $ENV{SERVER} // 'api:80';
my $server;
$| = 1;
$SIG{TERM} = sub { exit 0 };

sub open_connection {
  my $address = gethostbyname $name or die "bad address '$name'\n";
  socket $server, $AF_INET, $SOCK_STREAM, 0;
  setsockopt $server, $SOL_SOCKET, $SO_KEEPALIVE, 1;
  connect $server, pack('S n a4 x8', $AF_INET, $port, $address) or die "$!\n";
  print "connected to $name\n";
}

sub ask {
  syswrite $server, "GET / HTTP/1.1\r\nHost: $name\r\n\r\n" or die "$!\n";
  my $response = '';
  until ($response =~ /^Content-Length: (\d+).*?\r\n\r\n(.*)/ms && length($2) >= $1) {
    (sysread($server, $response, 4096, length $response) // die "$!\n") or die "connection closed\n";
  }
  $response =~ /\r\n\r\n(.*)/;
  print "answer: $1\n";
}

for (; ; sleep($ENV{EVERY} // 60)) {
  next if eval { $server or open_connection; ask };
  print 'error: ', lcfirst $@;
  undef $server;
}
`;

function sharedFiles(programs: Programs): ImageFile[] {
  return [
    ...programs.unpacked('/usr/sbin/nginx'),
    ...programs.installed('getent'),
    { path: '/var/lib/nginx', folder: true },
    { path: '/var/log/nginx/error.log', link: '/dev/stderr' },
    { path: '/etc/nginx/nginx.conf', content: mainConfig('error_log stderr notice;\nworker_processes 2;', site) },
    { path: '/etc/nginx/conf.d/default.conf', content: packaged },
    { path: '/etc/nginx/demo.conf', content: mainConfig('error_log stderr;', demoServer) },
    { path: '/usr/share/nginx/html/index.html', content: welcome },
    plainEntrypoint('/docker-entrypoint.sh'),
    script('/usr/local/bin/web', ...serve(`web '"$VERSION"' $hostname from $client`)),
    script('/usr/local/bin/slow', "trap 'exit 0' TERM", 'sleep 8 & wait', ...serve('ready')),
    script('/usr/local/bin/sick', 'touch /tmp/sick', 'VERSION=2.0 exec web'),
    script('/serve.sh', ...serve('<p>Hello,  my name is $hostname</p>', '')),
    script('/usr/local/bin/crash', 'sleep 2', "echo 'fatal: cannot go on' >&2", 'exit 1'),
    script('/usr/local/bin/api', "trap 'exit 0' TERM", 'httpd -f -h /srv/api & wait'),
    apiAnswer,
  ];
}

export function webImages(programs: Programs): Image[] {
  const files = sharedFiles(programs);
  const nginx = (tag: string): Image => ({
    name: `nginx:${tag}`,
    files,
    config: {
      Entrypoint: ['/docker-entrypoint.sh'],
      Cmd: ['nginx', '-g', 'daemon off;'],
      Env: [defaultPath, `NGINX_VERSION=${tag}`],
      ExposedPorts: setOf('80/tcp'),
      StopSignal: 'SIGQUIT',
    },
  });
  const demo = (repository: string, tag: string, command = repository): Image => ({
    name: `demo/${repository}:${tag}`,
    files,
    config: { Cmd: [command], Env: [defaultPath, `VERSION=${tag}`], ExposedPorts: setOf('80/tcp') },
  });
  return [
    ...['latest', '1.10', '1.11', '1.25', '1.27'].map(nginx),
    demo('web', '1.0'),
    demo('web', '1.1'),
    demo('web', '2.0-crash', 'crash'),
    demo('web', '2.0-sick', 'sick'),
    demo('slow', '1'),
    demo('api', '1'),
    {
      name: 'alicek106/book:hostname',
      files,
      config: { Cmd: ['/bin/sh', '-c', '/serve.sh'], Env: [defaultPath], ExposedPorts: setOf('80/tcp') },
    },
    {
      name: 'demo/pool:1',
      files: [...programs.installed('perl'), { path: '/usr/local/bin/pool', content: pool, mode: 0o755 }],
      config: { Cmd: ['pool'], Env: [defaultPath] },
    },
  ];
}
