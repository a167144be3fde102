import { generateIncident } from '../../src/features/on-call/model/generate.ts';
import { formatIncidentId, generatorVersion, type IncidentId } from '../../src/features/on-call/model/id.ts';
import { IncidentLab } from './incident-lab.ts';

/*
 * Counts the medium and hard incidents that can be resolved without looking: `npx node tests/on-call/blind.ts [COUNT]`.
 * It exits with 1 if a line resolves more than one in ten. Easy incidents are the control: a line that resolves none of
 * those is broken.
 */

const everywhere = (line: string): string =>
  `for h in swarm-worker1 swarm-worker2 swarm-manager; do ssh $h '${line}'; done`;
const activate = 'for n in $(docker node ls -q); do docker node update --availability active $n; done';
const force = 'for s in $(docker service ls -q); do docker service update -d --force $s; done';
const open = 'ufw disable; for c in INPUT OUTPUT DOCKER-USER; do iptables -F $c; done';
const revert =
  'cd $(dirname /root/*/.git) && git checkout $(git log --format=%h | tail -1) -- . && docker stack deploy -d --with-registry-auth -c stack.yml $(basename $PWD)';

const lines = {
  'roll back': `for h in swarm-worker1 swarm-worker2; do ssh $h 'iptables -F INPUT; systemctl start docker'; docker node update --availability active $h; done; for s in $(docker service ls -q); do docker service inspect $s | grep -q '"UpdateStatus"' && docker service rollback -d $s || docker service update -d --force $s; done`,
  'open, restart, prune, revert and force': [
    everywhere(`${open}; systemctl restart docker; docker system prune -f`),
    'sleep 20',
    activate,
    revert,
    'sleep 10',
    force,
  ].join('; '),
  'reset the engines and recreate the stack': [
    everywhere(`${open}; rm -f /etc/docker/daemon.json; systemctl restart docker`),
    'sleep 20',
    activate,
    'docker stack rm $(basename $(dirname /root/*/.git))',
    'sleep 20',
    revert,
  ].join('; '),
};

async function resolvedBy(line: string, ids: readonly IncidentId[]): Promise<string[]> {
  const resolved = [];
  for (const id of ids) {
    const incident = generateIncident(id);
    const lab = await IncidentLab.open(incident);
    await lab.run({ host: 'swarm-manager', line });
    if (await lab.isResolvedWithin(240))
      resolved.push(`${formatIncidentId(id)} (${incident.faults.map(({ cause }) => cause).join(', ')})`);
  }
  return resolved;
}

const count = Number(process.argv[2] ?? 100);
const sample = Array.from({ length: count }, (_, i): IncidentId => ({
  version: generatorVersion,
  difficulty: i % 2 ? 'hard' : 'medium',
  seed: 1 + i,
}));
const control = sample.slice(0, 10).map((id): IncidentId => ({ ...id, difficulty: 'easy' }));
for (const [name, line] of Object.entries(lines)) {
  const [resolved, easy] = [await resolvedBy(line, sample), await resolvedBy(line, control)];
  console.log(
    `${name}: ${resolved.length} of ${count}, and ${easy.length} of ${control.length} easy ones`,
    ...resolved,
  );
  if (resolved.length > count / 10 || easy.length === 0) process.exitCode = 1;
}
