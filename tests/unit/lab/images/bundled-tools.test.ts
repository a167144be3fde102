import { beforeAll, describe, expect, test } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';

/* A server that isn't emulated can tell that it runs, and says so when it is asked for more. */

const lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'bundled-tools'));
const run = (line: string) => runCommand(lab, 'swarm-manager', line);
const refusal = {
  exit: 1,
  stdout: '',
  stderr: expect.stringMatching(/^\S+: .*not emulated by Swarmbox.*\n$/) as string,
};

beforeAll(async () => {
  await run(`docker network create back
    for image in mongo rabbitmq cassandra valkey/valkey grafana/grafana; do
      docker run -d --network back --name \${image#*/} $image
    done
    for image in docker/whalesay somebody/app php caddy; do docker pull $image; done`);
});

describe('docker exec', () => {
  test.each([
    [`mongo mongosh --eval "db.adminCommand('ping')"`, '{ ok: 1 }\n'],
    [`mongo mongosh --quiet -u root -p x admin --eval='db.runCommand({ ping: 1 }).ok;'`, '1\n'],
    [`mongo sh -c "echo 'db.runCommand(\\"ping\\").ok' | mongosh localhost:27017/test --quiet"`, '1\n'],
    [`mongo mongosh --eval 'quit(db.runCommand({ping:1}).ok ? 0 : 2)'`, ''],
    ['rabbitmq rabbitmq-diagnostics -q ping', 'Ping succeeded\n'],
    ['rabbitmq rabbitmqctl await_startup --timeout 5', ''],
    ['valkey valkey-cli -a secret PING', 'PONG\n'],
  ])('%s answers', async (line, stdout) => {
    expect(await run(`docker exec ${line}`)).toMatchObject({ exit: 0, stdout, stderr: '' });
  });

  test.each([
    `mongo mongosh --eval 'db.users.insertOne({ ping: 1 })'`,
    `mongo mongosh --quiet --eval 'db.users.find().ok'`,
    `mongo mongosh --eval "db.adminCommand('ping'); db.dropDatabase()"`,
    `mongo mongosh --eval '((('`,
    'mongo mongosh --quiet',
    'mongo mongodump --out /backup',
    'rabbitmq rabbitmqctl status',
    'rabbitmq sh -c "rabbitmqctl list_queues"',
    'rabbitmq rabbitmqctl add_user ping secret',
    'rabbitmq rabbitmq-plugins enable rabbitmq_management',
    `cassandra cqlsh -e 'describe keyspaces'`,
    'valkey valkey-cli set ping 1',
    'grafana grafana-cli admin reset-admin-password x',
  ])('%s is refused', async (line) => {
    expect(await run(`docker exec ${line}`)).toMatchObject(refusal);
  });
});

test.each([
  ['rabbitmq', 'rabbitmqctl status', 'healthy'],
  ['rabbitmq', 'rabbitmq-diagnostics -q check_running && rabbitmq-diagnostics -q check_local_alarms', 'healthy'],
  ['mongo', 'echo "try { rs.status() } catch (e) { rs.initiate() }" | mongosh --quiet', 'healthy'],
  ['cassandra', 'cqlsh -u a -p b -e "describe keyspaces" && nodetool status | grep -q ^UN', 'healthy'],
  ['confluentinc/cp-kafka', 'kafka-topics --bootstrap-server localhost:9092 --list', 'healthy'],
  ['rabbitmq', 'rabbitmq-diagnostics pong', 'unhealthy'],
])('a health check of %s by %s is %s', async (image, check, status) => {
  const { stdout } = await run(`id=$(docker run -d --health-interval 1s --health-cmd '${check}' ${image}); sleep 5
    docker inspect -f '{{.State.Health.Status}}' $id; docker rm -f $id > /dev/null`);
  expect(stdout).toBe(`${status}\n`);
});

describe('docker run', () => {
  test.each([
    'docker/whalesay cowsay hi',
    'somebody/app convert a.png b.jpg',
    'somebody/app python manage.py migrate',
    'php php -r "echo 1;"',
    'caddy caddy hash-password',
    'mongo mongodump --host mongo',
    `mongo sh -c 'mongosh --host mongo --eval "db.users.find()"'`,
  ])('%s is refused, and ends', async (line) => {
    expect(await run(`timeout -s KILL 20 docker run --rm --network back ${line}`)).toMatchObject(refusal);
  });

  test.each(['somebody/app npm start', 'somebody/app --verbose', '-p 81:80 somebody/app hello', 'mongo mongod --auth'])(
    '%s keeps running',
    async (line) => {
      const { stdout } = await run(`id=$(docker run -d ${line}); sleep 3; docker inspect -f '{{.State.Status}}' $id`);
      expect(stdout).toBe('running\n');
    },
  );

  test('a probe asks the server that it names', async () => {
    const ping = `docker run --rm --network back mongo mongosh --eval 'db.runCommand("ping").ok'`;
    expect(await run(`${ping} mongodb://joe:x@mongo:27017/shop`)).toMatchObject({ exit: 0, stdout: '1\n' });
    expect(await run(`${ping} --host rabbitmq`)).toMatchObject({
      exit: 1,
      stderr: 'mongosh: rabbitmq:27017 does not answer\n',
    });
  });
});

test.each([
  ['mysql:8.4', '32m', '137 true', false],
  ['mysql:5.7', '32m', '137 true', false],
  ['elasticsearch:7.17.9', '64m', '137 true', false],
  ['mysql:8.4', '256m', '0 false', true],
  ['mysql:8.4', '512m', '0 false', false],
  ['postgres:16', '32m', '0 false', false],
])('%s with %s of memory has the state %s', async (image, limit, state, warns) => {
  const { stdout } = await run(`id=$(docker run -d -m ${limit} -e MYSQL_ROOT_PASSWORD=p -e POSTGRES_PASSWORD=p ${image})
    sleep 10; docker inspect -f '{{.State.ExitCode}} {{.State.OOMKilled}}' $id; docker logs $id 2>&1; docker rm -f $id`);
  expect([stdout.split('\n')[0], stdout.includes('may be killed at this limit')]).toEqual([state, warns]);
});
