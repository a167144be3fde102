import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { emulatedNames } from '../../../../src/emulator/images/nginx/directives.ts';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';
import { emptyFile } from '../../../../src/twin/index.ts';

/* No directive of nginx is ignored in silence. Messages and answers are those of nginx 1.22, which still has `ssl`. */

let lab: Lab;

const typed = async (line: string): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, 'one', line);
  return stdout + stderr;
};
const write = (path: string, content: string): void => lab.input({ type: 'file.write', host: 'one', path, content });

const site = `
map $arg_kind $kind { default other; ~^a(.*) "a-$1"; }
upstream pair { server 127.0.0.1:81 weight=2; server 127.0.0.1:82; server 127.0.0.1:83 backup; }
server { listen 81; listen 82; listen 83; return 200 "$server_port$request_uri "; }
server { listen 80; server_name first; return 200 first; }
server {
  listen 80 default_server;
  root /usr/share/nginx/html;
  gzip on;
  server_tokens off;
  location /admin { allow 203.0.113.0/24; deny all; }
  location /open { allow 0.0.0.0/0; deny all; try_files /index.html =404; }
  location /hidden { internal; return 200 hidden; }
  location /inside { rewrite ^ /hidden last; }
  location /sso { auth_request /hidden; location /sso/free { auth_request off; return 200 free; } }
  location ~ ^/user/(?<id>\\d+)$ { if ($id = 0) { return 403; } return 200 "$id $kind"; }
  location /gone { error_page 404 =200 @instead; }
  location @instead { return 200 instead; }
  location /api { rewrite ^/api(.*) $1 break; proxy_pass http://pair; }
  location /late { set $name web; proxy_pass http://$name; }
  location /small { client_max_body_size 2; }
}`;

beforeAll(async () => {
  lab = createLab(headerOf({ hosts: [{ name: 'one', address: '192.168.99.101' }] }, 'nginx'));
  write('/root/conf/site.conf', site);
  await typed('docker run -d --name web -p 80:80 -v /root/conf:/etc/nginx/conf.d nginx; sleep 1');
});

it('lists a directive as emulated only if the code names it', () => {
  const folder = 'src/emulator/images/nginx';
  const code = readdirSync(folder)
    .filter((name) => name !== 'directives.ts')
    .map((name) => readFileSync(`${folder}/${name}`, 'utf8'))
    .join('');
  expect([...emulatedNames].filter((name) => !new RegExp(`'${name}'|^  ${name}:`, 'm').test(code))).toEqual([]);
});

describe('a wrong configuration', () => {
  it.each([
    ['server { lisen 80; }', 'unknown directive "lisen"'],
    ['server { ssl on; }', 'unknown directive "ssl"'],
    ['server { proxy_pass http://a; }', '"proxy_pass" directive is not allowed here'],
    ['root /a /b;', 'invalid number of arguments in "root" directive'],
    ['root /a; root /b;', '"root" directive is duplicate'],
    ['gzip yes;', 'invalid value "yes" in "gzip" directive, it must be "on" or "off"'],
    ['server { listen 80 sll; }', 'invalid parameter "sll"'],
    ['server { root /a location / { } }', 'directive "root" is not terminated by ";"'],
    ['deny everyone;', 'invalid parameter "everyone"'],
    ['add_header a $hots;', 'unknown "hots" variable'],
  ])('is refused: %s', async (text, message) => {
    write('/root/conf/test', `events {} http { ${text} }`);
    expect(await typed('docker exec web nginx -t -c conf.d/test')).toContain(`nginx: [emerg] ${message}`);
  });
});

it.each(['nginx.conf', 'conf.d/nginx.conf', 'other.conf'])('accepts the placeholder of a missing %s', async (name) => {
  const content = emptyFile(`/etc/nginx/${name}`);
  write('/root/conf/test', name.startsWith('conf.d') ? `events {} http { ${content} }` : content);
  expect(await typed('docker exec web nginx -t -c conf.d/test')).toContain('test is successful');
});

describe('a valid configuration', () => {
  it('is logged where it is not emulated', async () => {
    expect((await typed('docker logs web')).match(/^nginx: .*/gm)).toEqual([
      'nginx: the directive "gzip" in /etc/nginx/conf.d/site.conf:9 is not emulated by Swarmbox and has no effect',
      'nginx: the directive "auth_request" in /etc/nginx/conf.d/site.conf:15 is not emulated by Swarmbox, so requests that depend on it are refused',
    ]);
  });

  it.each([
    ['/admin', /<center>nginx<\/center>[^]* 403$/],
    ['//%61dmin', / 403$/],
    ['/open', /Welcome[^]* 200$/],
    ['/hidden', / 404$/],
    ['/inside', /^hidden 200$/],
    ['/sso', /"auth_request" .* is not emulated[^]* 501$/],
    ['/sso/free', /^free 200$/],
    ['/user/7?kind=abc', /^7 a-bc 200$/],
    ['/user/0', / 403$/],
    ['/gone', /^instead 200$/],
    ['/late', / 502$/],
    ['/small -d abc', / 413$/],
  ])('answers %s', async (path, answer) => {
    expect(await typed(`set -f; curl -s -w ' %{http_code}' localhost${path}`)).toMatch(answer);
  });

  it('balances by weight, and spares backup servers', async () => {
    expect(await typed('for i in 1 2 3; do curl -s localhost/api/x; done')).toBe('81/x 82/x 81/x ');
  });
});
