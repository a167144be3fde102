import { describe, expect, it } from 'vitest';
import { createLab, headerOf, advanceTo } from '../../../../src/lab/index.ts';
import { fillLine, hostAt, placeName, shownLine, starts } from '../../../../src/lessons/index.ts';
import { checkOf } from '../../../support/checks.ts';
import type { Predicate } from '../../../../src/lessons/index.ts';
import { service, task, view } from '../views.ts';

const second = 1_000_000;

describe('places', () => {
  const now = view({
    services: [service('web')],
    tasks: [task('web', 2, 'swarm-worker1'), task('web', 1, 'swarm-worker2')],
  });

  it('are host names, or the host of the first task of a service', () => {
    expect(hostAt('swarm-worker1', now)).toBe('swarm-worker1');
    expect(hostAt('@web', now)).toBe('swarm-worker2');
    expect(hostAt('@gone', now)).toBeUndefined();
    expect(placeName('@web')).toEqual({ ko: 'web이 실행 중인 호스트', en: 'a host that runs web' });
  });

  it('replace placeholders in commands, which show samples before the lab runs', () => {
    expect(fillLine("docker ps -f '{{.Names}}' {node:web} {node:gone}", now)).toBe(
      "docker ps -f '{{.Names}}' swarm-worker2 {node:gone}",
    );
    expect(shownLine('ssh {node:web} {worker-token}')).toBe('ssh <NODE> SWMTKN-1-…');
  });
});

describe('checks on files', () => {
  it('see the content of volumes and configs, never of secrets', async () => {
    const lab = createLab(headerOf(starts.S3, 'files'));
    const run = async (command: string) => {
      lab.input({ type: 'exec', id: command, host: 'swarm-manager', command });
      await advanceTo(lab, lab.now + 30 * second);
    };
    const holds = (predicate: Predicate) => predicate.begin(lab.view())({ now: lab.view(), answers: new Map() }).met;
    await run('echo 한글 | docker config create page -; printf s3cret | docker secret create word -');
    await run(
      'docker service create -d --name store --constraint node.role==manager --config source=page,target=/page ' +
        '--secret word --mount type=volume,source=notes,target=/data alpine sleep 1000',
    );
    expect(holds(checkOf("{ config: page, contains: '한글' }"))).toBe(true);
    expect(holds(checkOf("{ file: /page, service: store, contains: '한글' }"))).toBe(true);
    expect(holds(checkOf("{ file: /page, service: store, contains: '다른' }"))).toBe(false);
    expect(holds(checkOf('{ file: /data/sub/memo, service: store, contains: memo }'))).toBe(false);
    await run(`docker exec $(docker ps -q -f name=store) sh -c 'mkdir /data/sub; echo memo > /data/sub/memo'`);
    expect(holds(checkOf('{ file: /data/sub/memo, service: store, contains: memo }'))).toBe(true);
    expect(holds(checkOf('{ file: /sub/memo, volume: notes, contains: memo }'))).toBe(true);
    expect([holds(checkOf('{ secret: word }')), holds(checkOf('{ secret: word, exists: false }'))]).toEqual([
      true,
      false,
    ]);
    expect(JSON.stringify(lab.view())).not.toContain('s3cret');
    await run('docker service rm store; docker volume rm notes; rm -rf /var/lib/docker/volumes');
    expect(holds(checkOf('{ file: /sub/memo, volume: notes, contains: memo }'))).toBe(false);
  });
});
