import { beforeEach, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

let lab: Lab;
const type = async (line: string): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, 'one', line);
  return stdout + stderr;
};
const file = (path: string, content: string): void => {
  lab.input({ type: 'file.write', host: 'one', path, content });
};

beforeEach(() => {
  const hosts = [{ name: 'one', address: '192.168.99.101' }];
  lab = createLab(headerOf({ hosts, swarm: ['one'] }, 'nginx'));
});

const proxy = `events {}
http {
  upstream app {
    server web;   # the service's name
  }
  server {
    listen 80;
    location / { proxy_pass http://app; proxy_set_header X-Real-IP $remote_addr; }
    location /hello { return 200 "hello from $host\\n"; }
    location = /old { return 301 /new; }
  }
}
`;

describe('nginx follows its configuration', () => {
  it('forwards requests to a service, once that exists', async () => {
    file('/root/nginx.conf', proxy);
    const mount = '--config source=nginx.conf,target=/etc/nginx/nginx.conf';
    await type('docker config create nginx.conf nginx.conf; docker network create -d overlay front');
    await type(`docker service create -d --name proxy --network front -p 80:80 ${mount} nginx; sleep 3`);
    expect(await type('docker service logs --raw proxy 2>&1 | tail -1')).toBe(
      'nginx: [emerg] host not found in upstream "web" in /etc/nginx/nginx.conf:4\n',
    );
    await type('docker service create --name web --network front traefik/whoami; sleep 9');
    expect(await type('curl -s localhost')).toMatch(/Host: app\n[^]*X-Real-Ip: 10\.0\.0\.2\n/);
    expect(await type('curl -s localhost/hello')).toBe('hello from localhost\n');
    expect(await type('curl -sI localhost/old')).toContain('Location: http://localhost/new\r\n');
  });

  it('uses TLS with a certificate from a secret, and does not start without it', async () => {
    const key = 'openssl req -x509 -newkey rsa:2048 -nodes -keyout site.key -out site.crt -subj /CN=localhost';
    file(
      '/root/site.conf',
      'server { listen 443 ssl; ssl_certificate /run/secrets/site.crt; ssl_certificate_key /run/secrets/site.key; root /usr/share/nginx/html; }',
    );
    await type(
      `${key}; docker secret create site.crt site.crt; docker secret create site.key site.key; docker config create site.conf site.conf`,
    );
    const rest = '--config source=site.conf,target=/etc/nginx/conf.d/site.conf -p 3000:443 nginx';
    await type(`docker service create -d --name bare ${rest}; sleep 3`);
    expect(await type('docker service logs --raw bare')).toContain('cannot load certificate "/run/secrets/site.crt"');
    await type(`docker service rm bare; docker service create --name site --secret site.crt --secret site.key ${rest}`);
    expect(await type('curl -s --cacert site.crt https://localhost:3000')).toContain('Welcome to nginx!');
    expect(await type('curl -sS https://localhost:3000')).toMatch(/^curl: \(60\) SSL certificate problem: self-signed/);
  });

  it('reloads it on request, and reports its errors', async () => {
    await type('docker run -d --name web -p 8080:80 nginx');
    const change = (text: string, then: string): Promise<string> =>
      type(`docker exec web sh -c 'echo "${text}" > /etc/nginx/conf.d/default.conf; ${then}'`);
    expect(await change('server { listen 80 }', 'nginx -t')).toContain(
      'nginx: [emerg] unexpected \\"}\\" in /etc/nginx/conf.d/default.conf:1\n'.replaceAll('\\', ''),
    );
    await change(
      'server { listen 80; root /srv; location / { try_files /none /page.html =404; } }',
      'echo new > /srv/page.html',
    );
    expect(await type('curl -s localhost:8080')).toContain('Welcome to nginx!');
    await type('docker exec web nginx -s reload');
    expect(await type('curl -s localhost:8080/any')).toBe('new\n');
  });
});

it('0.0.0.0 is the machine itself', async () => {
  await type('docker run -d -p 81:80 nginx');
  expect(await type('curl -s -o /dev/null -w "%{http_code}" http://0.0.0.0:81')).toBe('200');
});
