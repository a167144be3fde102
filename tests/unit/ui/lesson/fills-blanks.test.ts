import { expect, test } from 'vitest';
import { fillsBlanks } from '../../../../src/ui/lesson/recall/fills-blanks.ts';

const deploy = 'docker stack deploy -c [[a.yml|b.yml]] -c [[b.yml|a.yml]] front';
const save = "cat > x.sh <<'END_OF_FILE'\ndump [[&&|;]] move\nEND_OF_FILE";
const backUp = 'tar -C /var/lib/docker -czf x.tgz [[swarm|/var/lib/docker/swarm]]; systemctl start docker';
const drain = 'docker node update --availability [[drain|pause]] {node:web}';

test.each([
  [deploy, 'docker stack deploy  -c a.yml -c b.yml front', true],
  [deploy, 'docker stack deploy -c b.yml -c a.yml front', false],
  [save, "cat > x.sh <<'END_OF_FILE'\ndump && move\nEND_OF_FILE", true],
  [save, "cat > x.sh <<'END_OF_FILE'\ndump ; move\nEND_OF_FILE", false],
  [backUp, 'tar -C /var/lib/docker -czf x.tgz swarm; systemctl start docker', true],
  [backUp, 'tar -C /var/lib/docker -czf x.tgz /var/lib/docker/swarm; systemctl start docker', false],
  [backUp, 'systemctl start docker', false],
  [drain, 'docker node update w1 --availability=drain', true],
  [drain, 'docker node update --availability pause w1', false],
  ['ssh {node:web} ls [[/a|/b]]', 'ssh w1 ls /a', true],
  ['docker service ls', 'docker service list', true],
])('%s, typed as %s', (template, typed, expected) => {
  expect(fillsBlanks(typed, template)).toBe(expected);
});
