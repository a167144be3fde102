import { expect, test } from 'vitest';
import { runsSame, runsSimilar } from '../../../src/shell/same-command.ts';

test.each([
  ['docker service ls', 'sudo docker  service list', true, true],
  ['sleep 3; docker service ps web', 'docker service ps web --no-trunc | grep web', true, true],
  ['docker service ps web', 'docker service ps db', false, false],
  ['docker service ls', 'docker service ls --help', false, false],
  ['docker service ps --no-trunc web', 'docker service ps web', true, false],
  ['docker stack deploy -d -c a.yml a', 'docker stack up a --compose-file=a.yml', true, true],
  ['docker node update --availability drain {node:web}', 'docker node update --availability=drain w1', true, true],
  ['docker node update --availability drain w1', 'docker node update --availability pause w1', true, false],
  ['docker exec $(docker ps -q) nslookup api', 'docker exec -it 3f2a nslookup api', true, true],
  ['docker exec $(docker ps -q) nslookup api', 'docker ps -q', false, false],
  ['for i in 1 2; do curl -s -m 2 a:80; done', 'curl http://a:80/', true, true],
])('%s, typed as %s', (shown, typed, isSimilar, isSame) => {
  expect([runsSimilar(typed, shown), runsSame(typed, shown)]).toEqual([isSimilar, isSame]);
});
