import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { effectOf, onlyReads } from '../../../src/shell/command-effect.ts';
import { expandShortcuts } from '../../../src/shell/shortcuts.ts';

test.each([
  'docker service ls',
  'docker service ps --no-trunc update',
  'docker service update --help',
  'docker service logs -f shop_web 2>&1 | grep "rm -rf; restart"',
  'docker service inspect web --format "{{json .Spec}}" > /tmp/spec.json',
  'for i in $(seq 6); do curl -sm 2 localhost >/dev/null || echo failed; done',
  'docker exec -it -u root $(docker ps -q) sh',
  'docker run --rm --network shop alpine nslookup db',
  'docker swarm join-token worker',
  'ssh swarm-worker1 iptables -L INPUT -n',
  'ssh swarm-worker1',
  'watch -n 1 docker node ls',
  'systemctl status docker',
  "sed -n '/image/p' stack.yml",
  "awk '$3 > 1' list",
  'ip route # then rm it',
  'nano stack.yml',
  'grep x <<EOF\nrm -rf /\nEOF',
  'constructor',
  '"unclosed',
])('%j only looks', (command) => {
  expect(effectOf(command)).toBe('looked');
});

test.each([
  'docker service update --force shop_web',
  'docker -H ssh://swarm-worker1 system prune -f',
  'docker stack deploy -c stack.yml shop',
  'docker compose -f a.yml up -d',
  'docker run -d nginx',
  'docker swarm ca --rotate',
  'docker ps -q | xargs -n 1 docker rm -f',
  'for s in a b; do docker service scale $s=2; done',
  'docker exec -u root web sh -c "echo 1 > /etc/flag"',
  'ssh swarm-worker2 "sudo iptables -D INPUT 1"',
  'A=1 timeout 5 /usr/bin/systemctl restart docker',
  'sed -i s/a/b/ stack.yml',
  'cat > stack.yml <<EOF\nservices:\nEOF',
  'echo x | tee -a /etc/hosts',
  'ls\nufw allow 4789/udp',
  'sh deploy.sh',
  'docker exec db psql -c "ALTER USER shop NOLOGIN"',
  './deploy',
])('%j changes something', (command) => {
  expect(effectOf(command)).toBe('changed');
});

test.each([
  ['up() { docker service update --force "$1"; }', 'up web', 'changed'],
  ['function tasks { docker service ps "${1}"; }', 'tasks web', 'looked'],
  ['on() { ssh swarm-worker1 "$@"; }', 'on systemctl restart docker', 'changed'],
  ['on() { ssh swarm-worker1 "$@"; }', 'on uptime', 'looked'],
  ["alias ds='docker service'", 'ds rm web', 'changed'],
  ["alias ds='docker service'", 'ds ls', 'looked'],
  ["alias rm='rm -i'", 'rm stack.yml', 'changed'],
  ['f() { f; f; }', 'f', 'looked'],
])('after %j, which changes nothing yet, %j has %s', (definition, command, effect) => {
  const shortcuts = new Map<string, string>();
  expect([definition, command].map((line) => effectOf(expandShortcuts(line, shortcuts)))).toEqual(['looked', effect]);
});

test('a command has the same effect through any chain of aliases and functions', async () => {
  const definition = fc.constantFrom(`alias NAME='BODY'`, 'NAME() { BODY "$@"; }', 'function NAME {\nBODY $*\n}');
  const args = fc.constantFrom('service ls', 'service rm web', 'node ps', 'node update --availability drain a');
  await fc.assert(
    fc.property(fc.array(definition, { minLength: 1, maxLength: 4 }), args, (definitions, rest) => {
      const shortcuts = new Map<string, string>();
      for (const [n, text] of definitions.entries())
        expandShortcuts(text.replace('NAME', `d${n + 1}`).replace('BODY', n === 0 ? 'docker' : `d${n}`), shortcuts);
      expect(effectOf(expandShortcuts(`d${definitions.length} ${rest}`, shortcuts))).toBe(effectOf(`docker ${rest}`));
    }),
  );
});

test('a shortcut that calls itself is expanded once', () => {
  expect(expandShortcuts('ls /', new Map([['ls', 'ls -l "$@"']]))).toBe('ls /\nls -l "/"');
});

test.each([
  ['docker service ps web | grep Running', true],
  ['docker inspect $(docker ps -q)', true],
  ['docker inspect $(docker run -d nginx)', false],
  ['docker node ls > nodes.txt', false],
  ['sleep 3; docker service ls', false],
  ['curl localhost', false],
])('whether %s only reads: %s', (line, expected) => expect(onlyReads(line)).toBe(expected));
