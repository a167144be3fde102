import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { second } from '../../../src/emulator/sim/index.ts';
import { advanceTo, createLab, isHeader, runCommand, type LabHeader } from '../../../src/lab/index.ts';
import { twinOf } from '../../../src/twin/index.ts';

/** What version 0.1.0 stored in place of any config whose path ends in `nginx.conf`. */
const wholeNginxFile = 'events {}\nhttp { server { listen 80; } }\n';

const mounts = [
  ['included', 'nginx', 'Config', '/etc/nginx/conf.d/nginx.conf', wholeNginxFile],
  ['prefixed', 'nginx', 'Config', '/etc/nginx/conf.d/shop-nginx.conf', wholeNginxFile],
  ['main', 'nginx', 'Config', '/etc/nginx/nginx.conf', wholeNginxFile],
  ['site', 'nginx', 'Secret', '/etc/nginx/conf.d/site.conf', 'left-out'],
  ['toml', 'traefik:v3.5', 'Secret', '/etc/traefik/traefik.toml', 'left-out'],
  ['bare', 'traefik:v3.5 --configFile=/settings', 'Config', '/settings', '# left-out\n'],
  ['metrics', 'prom/prometheus', 'Secret', '/etc/prometheus/prometheus.yml', 'left-out'],
] as const;

/** The header of an imported swarm with a service for each mount, as version 0.1.0 stored it. */
function storedHeader(): LabHeader {
  const node = {
    ID: 'n'.repeat(25),
    Spec: { Role: 'manager', Availability: 'active' },
    Description: { Hostname: 'one' },
    Status: { State: 'ready', Addr: '10.1.0.1' },
    ManagerStatus: { Leader: true, Reachability: 'reachable' },
  };
  const objects = mounts.flatMap(([Name, line, kind, path, content], i) => {
    const [Image, ...Args] = line.split(' ');
    const ID = `f${i}`.padEnd(25, 'f');
    const file = { [`${kind}ID`]: ID, [`${kind}Name`]: Name, File: { Name: path, UID: '0', GID: '0', Mode: 0o444 } };
    const TaskTemplate = { ContainerSpec: { Image, Args, [`${kind}s`]: [file] } };
    return [
      { ID, Spec: { Name, ...(kind === 'Config' ? { Data: btoa(content) } : {}) } },
      { ID: `s${i}`.padEnd(25, 's'), Spec: { Name, TaskTemplate, Mode: { Replicated: { Replicas: 1 } } } },
    ];
  });
  const { twin, ...header } = twinOf(JSON.stringify([node, ...objects]), { keepValues: true }).header;
  // That version stored no outcomes, and ran the images' emulated programs.
  const services = twin!.objects.services.map(({ ID, Spec }) => ({ ID, Spec }));
  return { ...header, emulator: '0.1.0', twin: { ...twin!, objects: { ...twin!.objects, services } } };
}

test('the services of a swarm that was imported with version 0.1.0 start with its placeholders', async () => {
  const lab = createLab(storedHeader());
  await advanceTo(lab, lab.now + 60 * second);
  const { stdout } = await runCommand(lab, 'one', "docker ps -a --format '{{.Names}} {{.State}}'");
  const states = stdout.trim().replace(/\.\S+/g, '').split('\n');
  expect(states.sort()).toEqual(mounts.map(([name]) => `${name} running`).sort());
  const main = await runCommand(lab, 'one', 'docker exec $(docker ps -qf name=main) cat /etc/nginx/nginx.conf');
  expect(main.stdout).toBe(wholeNginxFile);
});

test('a header that version 0.1.0 stored opens with its services, and they roll back', async () => {
  const header = JSON.parse(readFileSync(new URL('stored-0.1.0.json', import.meta.url), 'utf8')) as LabHeader;
  expect(isHeader(header)).toBe(true);
  const lab = createLab(header);
  await advanceTo(lab, lab.now + 30 * second);
  const images = "docker service ps -f desired-state=running --format '{{.Image}} {{.CurrentState}}' $s | cut -c-18";
  const line = `s=$(docker service ls -q); ${images}; docker service rollback -q $s > /dev/null; ${images}`;
  const { stdout } = await runCommand(lab, 'swarm-manager', line);
  expect(stdout).toBe('nginx:1.11 Running\n'.repeat(2) + 'nginx:1.10 Running\n'.repeat(2));
});
