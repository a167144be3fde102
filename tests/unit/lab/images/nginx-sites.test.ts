import { beforeEach, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/* Tests configurations of nginx: in front of a swarm, with TLS, with passwords. Messages are those of nginx 1.29. */

let lab: Lab;

const typed = async (line: string): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, 'node1', line);
  return stdout + stderr;
};
const start = (conf: string, more = ''): Promise<string> =>
  typed(
    `cat > site.conf <<'X'\n${conf}\nX\ndocker config create site site.conf > /dev/null; docker service create -q --name lb -p 80:80 -p 443:443 ${more} --config source=site,target=/etc/nginx/conf.d/default.conf nginx`,
  );

beforeEach(() => {
  const hosts = ['node1', 'node2'];
  const topology = hosts.map((name, i) => ({ name, address: `192.168.99.10${String(i + 1)}` }));
  lab = createLab(headerOf({ hosts: topology, swarm: hosts }, 'nginx'));
});

describe('the default site', () => {
  it('is one page of 615 bytes', async () => {
    await typed('docker run -d --name web -p 80:80 nginx; sleep 1');
    expect(await typed('curl -sI localhost')).toMatch(
      /^HTTP\/1\.1 200 OK\r\nServer: nginx\/1\.29\.3\r\nDate: \w{3}, \d\d \w{3} \d{4} [\d:]{8} GMT\r\nContent-Type: text\/html\r\nContent-Length: 615\r\nLast-Modified: .* GMT\r\nConnection: keep-alive\r\nEtag: "[\da-f]+-267"\r\nAccept-Ranges: bytes\r\n\r\n$/,
    );
    expect(await typed('docker exec web nginx -t')).toBe(
      'nginx: the configuration file /etc/nginx/nginx.conf syntax is ok\nnginx: configuration file /etc/nginx/nginx.conf test is successful\n',
    );
  });
});

describe('a load balancer', () => {
  it('uses the nodes in turn, without one that is down', async () => {
    await typed(
      'docker service create -q --name web --mode global -p mode=host,published=8080,target=80 traefik/whoami',
    );
    await start(`upstream swarm {
  server 192.168.99.101:8080;
  server 192.168.99.102:8080;
  server 192.168.99.102:8081;
}
server {
  listen 80;
  location / { proxy_pass http://swarm; proxy_set_header Host $host; proxy_set_header X-Real-IP $remote_addr; }
  location /name { return 200 "$hostname\\n"; }
  location = /old { return 301 /new; }
}`);
    const answers = await typed('for i in 1 2 3 4; do curl -s localhost/a; done');
    expect(new Set(answers.match(/^Hostname: .*/gm)).size).toBe(2);
    expect(answers.match(/^X-Real-Ip: /gim)).toHaveLength(4);
    expect(await typed('curl -s localhost/name')).toMatch(/^[\da-f]{12}\n$/);
    expect(await typed('curl -sI localhost/old')).toContain('Location: http://localhost/new\r\n');
  });

  it('does not start with a name that cannot be resolved', async () => {
    await typed(
      "printf 'server {\\n  location / { proxy_pass http://nobody:80; }\\n}\\n' > default.conf; docker run --name lb -v $PWD/default.conf:/etc/nginx/conf.d/default.conf nginx 2> /dev/null",
    );
    expect(await typed('docker logs lb 2>&1 | tail -1')).toBe(
      'nginx: [emerg] host not found in upstream "nobody:80" in /etc/nginx/conf.d/default.conf:2\n',
    );
    expect(await typed('docker inspect -f "{{.State.ExitCode}}" lb')).toBe('1\n');
  });
});

describe('a site with passwords', () => {
  it('accepts the users in its file', async () => {
    await start(`server {
  auth_basic "Private";
  auth_basic_user_file /run/users;
  root /usr/share/nginx/html;
}`);
    await typed(
      "echo 'joe:$apr1$qHDFfhPC$nITSVHgYbDAK1Y0acGRnY0' > users; docker config create users users; docker service update -q --config-add source=users,target=/run/users lb",
    );
    expect(await typed('curl -si localhost')).toMatch(
      /^HTTP\/1.1 401 [^]*\r\nWww-Authenticate: Basic realm="Private"\r\n/,
    );
    expect(await typed('curl -s -u joe:myPassword localhost')).toContain('Welcome to nginx!');
  });
});

describe('a site with a certificate', () => {
  it('serves over TLS with a certificate from secrets', async () => {
    await typed(
      'openssl req -newkey rsa:2048 -nodes -x509 -subj /CN=localhost -keyout site.key -out site.crt 2> /dev/null; docker secret create site.crt site.crt; docker secret create site.key site.key',
    );
    await start(
      `server {
    listen                443 ssl;
    server_name           localhost;
    ssl_certificate       /run/secrets/site.crt;
    ssl_certificate_key   /run/secrets/site.key;

    location / {
        root   /usr/share/nginx/html;
        index  index.html index.htm;
    }
}`,
      '--secret site.crt --secret site.key',
    );
    expect(await typed('curl -s --cacert site.crt https://localhost')).toContain('<title>Welcome to nginx!</title>');
    expect(await typed('curl https://localhost')).toMatch(/^curl: \(60\) SSL certificate problem/);
  });
});
