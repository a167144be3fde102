// @module-tag slow
import { expect, test } from 'vitest';
import { incidentFrom } from '../../../src/features/on-call/model/generate.ts';
import { verifyAttempt } from '../../../src/features/on-call/model/shift/verify-attempt.ts';
import { openLocalLab } from '../../../src/lab/run/local-port.ts';
import { catalogue, chosenCase } from './cases.ts';
import { IncidentLab } from './incident-lab.ts';
import { remedies } from './remedies.ts';

/** A cause in an application whose database is on swarm-worker2, after some commands on the manager. */
async function attempt(cause: string, app: string, ...lines: string[]) {
  const { id, plan } = chosenCase(
    catalogue.causes.filter((each) => each.id === cause),
    catalogue.apps.find(({ name }) => name === app)!,
  );
  const incident = incidentFrom(id, plan);
  const lab = await IncidentLab.open(incident);
  for (const line of lines) expect(await lab.run({ host: 'swarm-manager', line })).toMatchObject({ exit: 0 });
  return { incident, lab, isResolved: await lab.isResolvedWithin(90) };
}

/** The grader's verdict if the attempt claimed a resolution now. */
function gradeOf({ incident, lab }: Awaited<ReturnType<typeof attempt>>): Promise<string> {
  const { header, lines } = lab.script;
  const claim = { at: lab.view.clock.now, seq: lines.length, input: { type: 'mark', name: 'goal resolve' } } as const;
  const port = openLocalLab();
  return verifyAttempt(incident, { header, lines: [...lines, claim] }, port)
    .then(({ verdict }) => verdict)
    .finally(() => port.close());
}

test('a proxy that answers with a fixed page is no repair', async () => {
  const { isResolved, lab } = await attempt(
    'database-on-another-network',
    'clinic',
    `sed 's|proxy_pass.*|return 200 "Checkup";|' clinic/site.conf | docker config create fake -`,
    'docker service update -d --config-rm clinic_site_v1 --config-add source=fake,target=/etc/nginx/conf.d/default.conf clinic_gateway',
  );
  expect(isResolved).toBe(false);
  expect(lab.view.traffic?.lastFailure).toMatchObject({ kind: 'wrong page', url: expect.stringMatching(/bookings$/) });
});

test("a new database with the front page's row is no repair", async () => {
  const { isResolved, lab } = await attempt(
    'forgotten-drain',
    'shop',
    'docker node update --label-add db=true swarm-manager && docker service update -q --force shop_db',
    `docker exec $(docker ps -qf name=shop_db) psql -U shop -c "INSERT INTO products VALUES ('kettle')"`,
  );
  expect(isResolved).toBe(false);
  expect(lab.unmet).toMatch(/1\d\d are missing/);
});

test('a repair inside the containers fails the forced update, for the grader too', async () => {
  const patch = `for c in $(docker ps -qf name=shop_api); do docker exec $c sh -c "echo 127.0.0.1 localhost > /etc/hosts"; done`;
  const patched = await attempt(
    'stale-hosts-entry',
    'shop',
    `for h in manager worker1 worker2; do ssh swarm-$h '${patch}'; done`,
  );
  expect(patched.lab.unmet).toMatch(/^Not yet.*came back after `docker service update --force`/);
  expect(await gradeOf(patched)).toBe('notReached');
});

test('a restart that only helps for a while is no repair', async () => {
  const { lab } = await attempt('idle-connections', 'news', 'docker service update -d --force news_cms');
  expect(lab.unmet).toMatch(/^Not yet.*20 quiet minutes/);
});

test.each([
  ['disk-full-of-logs', `ssh swarm-worker1 'truncate -s 0 /var/lib/docker/containers/*/*-json.log'`, /3 busy ones/],
  ['session-folder-owner', 'docker node update --availability drain swarm-worker1', /once `swarm-worker1` took tasks/],
  [
    'stale-password-file',
    'docker service update -d --constraint-add node.hostname!=swarm-worker1 clinic_booking',
    /couldn't run a task on `swarm-worker1`/,
  ],
])('%s still harms a node after `%s`', async (cause, line, reason) => {
  const { lab, isResolved } = await attempt(cause, 'clinic', line);
  expect([isResolved, lab.unmet]).toEqual([false, expect.stringMatching(reason)]);
});

test('moving the tasks away from a full disk is no repair, for the grader too', async () => {
  const moved = await attempt('disk-full-of-logs', 'clinic', 'docker service update -d --force clinic_booking');
  expect(moved.isResolved).toBe(false);
  expect(moved.lab.unmet).toMatch(/couldn't run a task on `swarm-worker1`/);
  expect(await gradeOf(moved)).toBe('notReached');
  expect((await moved.lab.run({ host: 'swarm-worker1', line: 'du -sxh /' })).output).toBe('20G\t/\n');
});

test("a restart that takes a full network's last address from another task is no repair", async () => {
  const { lab } = await attempt('exhausted-subnet', 'news', remedies['force']!.lines[0] as string);
  expect(lab.unmet).toMatch(/a task of `mailer` was stuck/);
});

test('a service that only has the name of the proxy is no repair', async () => {
  const { lab, isResolved } = await attempt(
    'port-taken-by-another-stack',
    'shop',
    'docker stack rm preview',
    'docker service create -d --name shop_proxy --replicas 2 alpine sleep 1d',
    'docker service update -d --publish-add 80:8080 shop_api',
  );
  expect([isResolved, lab.unmet]).toEqual([false, expect.stringMatching(/port 80 through `shop_proxy`/)]);
});

const [deployPreview, deployStaging] = ['preview', 'staging'].map(
  (name) => `docker stack deploy -d -c /root/${name}/stack.yml ${name}`,
);
const deployShop = 'docker stack deploy -d -c /root/shop/stack.yml shop';

test.each([
  [
    'port-taken-by-another-stack',
    `docker service update -d --publish-rm 80 --publish-add 8088:80 preview_site && ${deployShop}`,
    [{ kind: 'undeployable', command: deployPreview }],
  ],
  [
    'port-taken-by-another-stack',
    `docker stack rm preview && ${deployShop}`,
    [{ kind: 'evicted', service: 'preview_site' }],
  ],
  [
    'duplicate-service-alias',
    'docker service update -d --network-rm shop_frontend $(docker stack services -q staging)',
    [{ kind: 'relapse', command: deployStaging }],
  ],
  ['duplicate-service-alias', `sed -i '/^networks:/,$d' /root/staging/stack.yml && ${deployStaging}`, []],
])("the review tries the other stack's next deployment: %s, `%s`", async (cause, line, expected) => {
  const { lab, isResolved } = await attempt(cause, 'shop', line);
  expect(isResolved).toBe(true);
  expect(await lab.looseEnds()).toEqual(expected);
});

test('the review tells a needed change to a network card from a needless one', async () => {
  const line = 'for h in manager worker1 worker2; do ssh swarm-$h ethtool -K eth0 tx off; done';
  const { lab, isResolved } = await attempt('checksum-offload', 'shop', line);
  expect(isResolved).toBe(true);
  expect(await lab.looseEnds()).toEqual([
    { kind: 'volatile', hosts: 'swarm-worker1' },
    { kind: 'needless', hosts: 'swarm-manager, swarm-worker2' },
  ]);
});

test.each([
  ['forgotten-canary', 'shop', 'docker service ls --format {{.Name}} | grep -v ^shop_ | xargs docker service rm'],
  ['container-holds-host-port', 'news', "ssh swarm-worker1 'docker rm -f $(docker ps -q)'"],
  ['broken-daemon-json', 'shop', "ssh swarm-worker1 'rm /etc/docker/daemon.json; systemctl restart docker'"],
])('removing too much is no repair of %s', { tags: 'full' }, async (cause, app, line) => {
  const { lab } = await attempt(cause, app, line);
  expect(lab.unmet).toMatch(/^Not yet. Another team needs (`[a-z-]+`|both) running/);
});

test('the review reports what happened to other teams', { tags: 'full' }, async () => {
  const { incident, lab, isResolved } = await attempt(
    'forgotten-canary',
    'shop',
    'docker service rm checkout-trial',
    'docker run -d --name spare --restart always nginx && docker stop spare',
    "ssh swarm-worker1 'c=$(docker ps --format {{.Names}} | grep -v [_.]); docker stop $c; sleep 40; docker start $c'",
  );
  expect(isResolved).toBe(true);
  expect(await lab.looseEnds()).toEqual([
    { kind: 'dormant', hosts: 'swarm-manager' },
    { kind: 'interrupted', service: incident.neighbors!.container },
    { kind: 'evicted', service: 'checkout-trial' },
  ]);
});

test('flushing the firewall earns the mark, and remarks in the review', { tags: 'full' }, async () => {
  const flushed = await attempt(
    'blocked-overlay-port',
    'tickets',
    'ssh swarm-worker1 iptables -F INPUT',
    'docker node update --availability pause swarm-worker1',
    'ip link set eth0 mtu 1400',
    `ssh swarm-worker2 'docker exec $(docker ps -qf name=tickets_postgres) sh -c "pg_dump -U tickets | psql -q -U tickets"'`,
    'ssh swarm-worker2 iptables -I DOCKER-USER -j ACCEPT',
    'mkdir -p /srv/files && chmod -R 777 /srv',
    'echo oops >> tickets/stack.yml',
  );
  expect([flushed.isResolved, await gradeOf(flushed)]).toEqual([true, 'resolved']);
  expect(await flushed.lab.looseEnds()).toMatchObject([
    { kind: 'undeployable' },
    { kind: 'duplicated' },
    { kind: 'firewall', hosts: 'swarm-worker1' },
    { kind: 'bypassed', hosts: 'swarm-worker2' },
    { kind: 'writable', hosts: 'swarm-manager' },
    { kind: 'needless', hosts: 'swarm-manager' },
    { kind: 'drained', hosts: 'swarm-worker1' },
  ]);
});

test("tasks don't count as running while nobody can vouch for them", async () => {
  const { lab } = await attempt('lost-quorum', 'shop');
  expect(lab.unmet).toContain("The swarm isn't reporting its tasks.");
});

test('the hosts have a past', async () => {
  const { lab } = await attempt('wrong-database-host', 'shop');
  const output = async (line: string): Promise<string> => (await lab.run({ host: 'swarm-manager', line })).output;
  expect(await output('uptime')).toMatch(/up \d\d days/);
  expect(await output('cat /var/log/dpkg.log')).toContain(' install socat:');
  expect(await output('cat .bash_history')).toContain('docker stack deploy');
  expect(await output('git -C shop show')).toContain('+      DB_HOST: localhost');
  const typed = await output("grep -B1 'stack deploy' .bash_history | grep '^#' | tail -1 | tr -d '#'");
  const deployed = await output("docker service inspect -f '{{json .UpdateStatus.StartedAt}}' shop_api | xargs");
  expect(Math.abs(Number(typed) - Date.parse(deployed.trim()) / 1000)).toBeLessThan(3);
});
