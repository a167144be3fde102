// @module-tag slow
import { beforeEach, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/* Traefik in front of services, set up according to its own guides and to many posts. */

let lab: Lab;

const typed = async (line: string): Promise<string> => {
  const { stdout, stderr } = await runCommand(lab, 'node1', line);
  return stdout + stderr;
};
const start = (options: string): Promise<string> =>
  typed(
    `docker service create -q --name traefik -p 80:80 -p 443:443 -p 8080:8080 --constraint node.role==manager --network public --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock ${options}`,
  );
/** Traefik reads the labels of services every 15 seconds. */
const noticed = (): Promise<string> => typed('sleep 16');
const ask = (host: string, path = '/', options = ''): Promise<string> =>
  typed(`curl -s ${options} -H 'Host: ${host}' localhost${path}`);

beforeEach(async () => {
  const hosts = ['node1', 'node2'];
  const topology = hosts.map((name, i) => ({ name, address: `192.168.99.10${String(i + 1)}` }));
  lab = createLab(headerOf({ hosts: topology, swarm: ['node1', 'node2'] }, 'traefik'));
  await typed('docker network create -d overlay public; docker network create -d overlay inner');
});

describe('version 1', () => {
  it('creates a route for each service with a port label', async () => {
    await start('traefik:1.7 --docker --docker.swarmMode --docker.domain=lab.test --docker.watch --api');
    await typed(
      'docker service create -q --name web --replicas 2 --network inner --network public --label traefik.port=80 traefik/whoami',
    );
    await noticed();
    expect(await ask('web.lab.test')).toMatch(/^Hostname: [0-9a-f]{12}\n/);
    const both = `${await ask('web.lab.test')}${await ask('web.lab.test')}`.match(/^Hostname: .*/gm);
    expect(new Set(both).size).toBe(2);
    expect(await ask('other.lab.test')).toBe('404 page not found\n');
    await typed(
      `docker service update -q --label-add 'traefik.frontend.rule=Host:a.test,b.test;PathPrefixStrip:/api' web`,
    );
    await noticed();
    expect(await ask('b.test', '/api/x')).toContain('\nGET /x HTTP/1.1\n');
  });
});

describe('version 2 and later', () => {
  const web = async (...labels: string[]): Promise<string> => {
    const all = labels.map((each) => `--label '${each}'`).join(' ');
    return (
      (await typed(`docker service create -q --name web --network public ${all} traefik/whoami`)) + (await noticed())
    );
  };
  const options = '--entrypoints.web.address=:80 --entrypoints.websecure.address=:443 --api.insecure';

  it.each(['traefik:v2.11 --providers.docker.swarmmode', 'traefik:v3.5 --providers.swarm'])(
    '%s routes by rules',
    async (image) => {
      await start(`${image} ${options}`);
      await web(
        'traefik.http.routers.web.rule=Host(`a.test`) && !PathPrefix(`/private`)',
        'traefik.http.routers.web.entrypoints=web',
        'traefik.http.services.web.loadbalancer.server.port=80',
      );
      expect(await ask('a.test')).toContain('\nX-Forwarded-Host: a.test\n');
      expect(await ask('a.test', '/private')).toBe('404 page not found\n');
      expect(await typed('curl -s localhost:8080/api/http/routers | jq -r .[-1].rule')).toBe(
        'Host(`a.test`) && !PathPrefix(`/private`)\n',
      );
    },
  );

  it.each([
    ['v2.11', 'Content-Type: text/plain; charset=utf-8\r\n'],
    ['v3.5', ''],
  ])('%s dates a redirect, and gives it a content type only before version 3', async (version, contentType) => {
    await start(`traefik:${version} ${options} --entrypoints.web.http.redirections.entrypoint.to=websecure`);
    expect((await ask('a.test', '/', '-i')).replace(/Date: .* GMT/, 'Date')).toBe(
      `HTTP/1.1 301 Moved Permanently\r\nLocation: https://a.test/\r\n${contentType}Date\r\nContent-Length: 17\r\n\r\nMoved Permanently`,
    );
  });

  it('supports passwords and redirects to TLS', async () => {
    await start(`traefik:v2.11 --providers.docker.swarmmode --providers.docker.exposedbydefault=false ${options}`);
    await web(
      'traefik.enable=true',
      'traefik.http.routers.web.rule=Host(`a.test`)',
      'traefik.http.routers.web.entrypoints=web',
      'traefik.http.routers.web.middlewares=up',
      'traefik.http.middlewares.up.redirectscheme.scheme=https',
      'traefik.http.routers.safe.rule=Host(`a.test`)',
      'traefik.http.routers.safe.entrypoints=websecure',
      'traefik.http.routers.safe.tls=true',
      'traefik.http.routers.safe.middlewares=auth',
      'traefik.http.middlewares.auth.basicauth.users=joe:$apr1$qHDFfhPC$nITSVHgYbDAK1Y0acGRnY0',
      'traefik.http.services.web.loadbalancer.server.port=80',
    );
    expect(await ask('a.test', '/x', '-i')).toMatch(/^HTTP\/1.1 302 Found\r\n[^]*Location: https:\/\/a.test\/x\r\n/);
    const safe = 'curl -sk --resolve a.test:443:127.0.0.1 https://a.test/';
    expect(await typed(safe)).toBe('401 Unauthorized\n');
    expect(await typed(`${safe} -u joe:myPassword`)).toContain('\nX-Forwarded-Proto: https\n');
  });

  it('uses the certificate of a dynamic configuration, and redirects to it', async () => {
    await typed(`openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out crt -subj /CN=a.test -addext subjectAltName=DNS:a.test
      docker secret create key key; docker secret create crt crt
      printf 'tls:\\n  certificates:\\n    - certFile: /run/secrets/crt\\n      keyFile: /run/secrets/key\\n' | docker config create tls -`);
    await start(
      `--secret key --secret crt --config source=tls,target=/etc/traefik/tls.yml traefik:v3.5 --providers.swarm --providers.file.filename=/etc/traefik/tls.yml ${options} --entrypoints.websecure.http.tls --entrypoints.web.http.redirections.entrypoint.to=websecure`,
    );
    await web('traefik.http.services.web.loadbalancer.server.port=80', 'traefik.http.routers.web.rule=Host(`a.test`)');
    expect(await ask('a.test', '/x', '-i')).toContain('Location: https://a.test/x\r\n');
    const curl = 'curl -sS --cacert crt --resolve a.test:443:127.0.0.1 --resolve b.test:443:127.0.0.1';
    expect(await typed(`${curl} https://a.test`)).toContain('\nX-Forwarded-Proto: https\n');
    expect(await typed(`${curl} https://b.test`)).toContain('SSL certificate problem: self-signed certificate');
  });

  it('sends requests to the virtual IP on request', async () => {
    await start(`traefik:v3.5 --providers.swarm ${options}`);
    await web('traefik.http.services.web.loadbalancer.server.port=80', 'traefik.swarm.lbswarm=true');
    const servers = await typed('curl -s localhost:8080/api/http/services | jq -r .[0].loadBalancer.servers[].url');
    const address = await typed("docker service inspect web | jq -r '.[0].Endpoint.VirtualIPs[0].Addr' | cut -d/ -f1");
    expect(servers).toBe(`http://${address.trim()}:80\n`);
  });
});

describe('the log of version 3', () => {
  const logged = (): Promise<string> => typed('docker service logs --raw traefik 2>&1');
  const web = 'docker service create -q --network public --label traefik.enable=true';

  it('says what is wrong with labels', async () => {
    await start(
      'traefik:v3.5 --providers.swarm --providers.swarm.exposedbydefault=false --entrypoints.web.address=:80',
    );
    const port = '--label traefik.http.services.x.loadbalancer.server.port=80';
    await typed(`${web} --name t-app traefik/whoami
      ${web} --name typo ${port} --label 'traefik.http.routers.typo.rule=Hots(\`a.test\`)' traefik/whoami
      ${web} --name bare ${port} --label 'traefik.http.routers.bare.rule=Host(a.test)' traefik/whoami
      ${web} --name nowhere ${port} --label traefik.http.routers.nowhere.entrypoints=https traefik/whoami
      docker service create -q --network public --name inner --container-label traefik.enable=true traefik/whoami`);
    await noticed();
    const log = await logged();
    expect(log).toMatch(
      /^\d{4}-\d\d-\d\dT[\d:]{8}Z ERR error="service \\"t-app\\" error: port is missing" container=t-app-\w{25} providerName=swarm$/m,
    );
    for (const line of [
      'ERR error="error while parsing rule Hots(`a.test`): unsupported function: Hots" entryPointName=web routerName=typo@swarm\n',
      'ERR error="error while parsing rule Host(a.test): expected literal, got *ast.SelectorExpr" entryPointName=web routerName=bare@swarm\n',
      "ERR EntryPoint doesn't exist entryPointName=https routerName=nowhere@swarm\n",
      'ERR No valid entryPoint for this router routerName=nowhere@swarm\n',
    ])
      expect(log).toContain(line);
    expect(log).not.toContain('inner');
  });

  it('says that a worker knows no services', async () => {
    await typed(
      'docker service create -q --name traefik --constraint node.role==worker --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock traefik:v3.5 --providers.swarm',
    );
    const why = `error="Error response from daemon: This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state. Please run this command on a manager node or promote the current node to a manager." providerName=swarm\n`;
    const log = await logged();
    expect(log).toContain(`ERR Failed to list services for docker swarm mode ${why}`);
    expect(log).toMatch(/ERR Provider error, retrying in [\d.]+ms error="Error response/);
  });
});
