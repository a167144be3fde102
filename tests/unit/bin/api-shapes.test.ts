import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import recorded from '../../conformance/api/shapes.json' with { type: 'json' };
import { ServedLab } from './served.ts';

/*
 * The fields that dashboards read (the visualizer of dockersamples, Portainer), with their types. They were recorded
 * from Engine 28.5.2 with API 1.50, after the same commands as here.
 */

/** Objects whose keys users choose. */
const free = /\.(Labels|Options|DriverOpts|Containers)$/;

function fieldsOf(value: unknown, path = '', found = new Map<string, Set<string>>()): Map<string, Set<string>> {
  const type = value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
  found.set(path, (found.get(path) ?? new Set()).add(type));
  if (Array.isArray(value)) for (const each of value) fieldsOf(each, `${path}[]`, found);
  else if (typeof value === 'object' && value !== null && !free.test(path))
    for (const [key, each] of Object.entries(value)) {
      const name = path.endsWith('.Networks') ? '*' : key;
      fieldsOf(each, path === '' ? name : `${path}.${name}`, found);
    }
  return found;
}

describe('the API that dashboards read', () => {
  let served: ServedLab;

  const api = async (path: string, body?: unknown): Promise<unknown> => {
    const post = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
    const answer = await fetch(`http://127.0.0.1:${String(served.port('one'))}${path}`, body === undefined ? {} : post);
    return answer.json();
  };

  beforeAll(async () => {
    served = await ServedLab.open({ hosts: [{ name: 'one', address: '192.168.99.101' }] }, 20);
    await api('/swarm/init', { ListenAddr: '0.0.0.0:2377', AdvertiseAddr: '192.168.99.101' });
    for (const line of [
      'docker network create -d overlay --attachable mynet',
      'printf x | docker secret create -l env=dev db_password -',
      'printf x | docker config create app_conf -',
      'docker service create --name web --replicas 3 -l tier=front -e MODE=demo --mount type=volume,source=data,target=/data --secret db_password --config source=app_conf,target=/etc/app.conf --limit-memory 64m --constraint node.platform.os==linux --network mynet --update-parallelism 2 --update-delay 5s -p 8080:80 nginx:1.25',
      'docker service create --name job --mode replicated-job busybox echo done',
      'docker service create --name agent --mode global alpine sleep 1000',
      'docker service create --name nofit --detach --constraint node.labels.x==y nginx:1.25',
    ])
      expect(await served.ours('one', line)).toMatchObject({ exit: 0, stderr: '' });
    const TaskTemplate = { ContainerSpec: { Image: 'redis:3.0.6' } };
    await api('/services/create', { Name: 'byapi', TaskTemplate, Mode: { Replicated: { Replicas: 1 } } });
    await served.ours('one', 'sleep 5');
  });

  afterAll(() => served.close());

  it.each(Object.entries(recorded))('GET %s', async (path, fields) => {
    const found = [...fieldsOf(await api(path))].map(
      ([name, types]) => `${name || '.'} ${[...types].sort().join('|')}`,
    );
    expect(found.sort()).toEqual(fields.toSorted());
  });
});
