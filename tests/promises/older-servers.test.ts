import { describe, expect, test } from 'vitest';
import { createLab, emulatorVersion, headerOf, runCommand, topologyOf } from '../../src/lab/index.ts';

const setUp = `docker network create net
  docker run -d --name pg -e POSTGRES_USER=app -e POSTGRES_PASSWORD=p postgres:16
  docker run -d --name my -e MYSQL_ROOT_PASSWORD=p -e MYSQL_USER=app -e MYSQL_PASSWORD=p mysql:8.4
  mkdir -p site/docs; echo hello > site/index.html; echo private > site/private.html; chmod 600 site/private.html
  echo 'server { root /site; resolver 127.0.0.11; set $name app; location /app { proxy_pass http://$name/; } }' > site.conf
  docker run -d --name web --network net -p 8080:80 -v ./site:/site -v ./site.conf:/etc/nginx/conf.d/default.conf nginx
  for name in app next; do docker run -d --name $name --network net nginx; done; sleep 10
  docker exec pg psql -U app -c 'CREATE TABLE orders (n int)' -c "CREATE USER reader PASSWORD 'p'"`;

describe.each([
  ['0.6.0', 'works'],
  [emulatorVersion, 'fails'],
])('in a script of emulator %s', async (emulator, outcome) => {
  const lab = createLab({ ...headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'servers'), emulator });
  const run = async (line: string) => (await runCommand(lab, 'swarm-manager', line)).stdout;
  await run(setUp);

  test.each([
    ['a backup as a role that does not exist', 'docker exec pg pg_dump -U postgres app'],
    ['a backup as a role without privileges', 'docker exec pg pg_dump -U reader app'],
    ["changing another role's table", "docker exec pg psql -U reader app -c 'DELETE FROM orders'"],
    ['creating a role again', `docker exec pg psql -U app -c "CREATE USER reader PASSWORD 'p'"`],
    ['a dump that names an unknown owner', "docker exec pg psql -U app -c 'ALTER TABLE orders OWNER TO postgres'"],
    ['creating a database without the privilege', "docker exec my mysql -uapp -pp -e 'CREATE DATABASE own'"],
    [
      'changing a password for the wrong host',
      `docker exec my mysql -pp -e "ALTER USER app@localhost IDENTIFIED BY 'q'"`,
    ],
    ["serving a file that nginx's workers can't read", 'curl -f localhost:8080/private.html'],
    ['a redirect to the published port', 'curl -sI localhost:8080/docs | grep localhost:8080/docs/'],
    [
      'following a name to another container at once',
      'curl localhost:8080/app; docker rm -f app; docker rename next app; curl -f localhost:8080/app',
    ],
  ])(`%s ${outcome}`, async (_, line) => {
    expect(await run(`{ ${line}; } >/dev/null && echo works || echo fails`)).toBe(`${outcome}\n`);
  });
});
