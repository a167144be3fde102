import { expect, test } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';

/* What recordings 220 and 222 can't show: other versions, and the images' own start-up files. */

const lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'accounts'));
const run = async (line: string) => (await runCommand(lab, 'swarm-manager', `exec 2>&1\n${line}`)).stdout;

const start = (name: string, image: string, sql: string) =>
  run(`cat > ${name}.sql <<'END'\n${sql}\nEND
    docker run -d --name ${name} -e POSTGRES_PASSWORD=p -e MYSQL_ROOT_PASSWORD=p \\
      -v ./${name}.sql:/docker-entrypoint-initdb.d/a.sql ${image}; sleep 10`);

test.each([
  ['14', 'CREATE TABLE\n'],
  ['16', 'ERROR:  permission denied for schema public\n'],
])('a new role in PostgreSQL %s that creates a table gets %j', async (tag, answer) => {
  await start(`pg${tag}`, `postgres:${tag}`, 'CREATE USER joe;');
  expect(await run(`docker exec pg${tag} psql -U joe postgres -c 'CREATE TABLE t (n int)'`)).toBe(answer);
});

test("a role without a password can't log in from another container", async () => {
  await start('closed', 'postgres:16', 'CREATE USER joe;');
  const line = `psql -h $(docker inspect -f '{{.NetworkSettings.IPAddress}}' closed) -U joe postgres -c 'SELECT 1'`;
  expect(await run(`docker run --rm postgres:16 ${line}`)).toContain('no password supplied');
});

test.each([
  ['made', 'DO $$ BEGIN CREATE USER joe; END $$; CREATE DATABASE shop OWNER joe;', 'running'],
  ['view', 'CREATE USER joe; CREATE VIEW v AS SELECT 1; GRANT SELECT ON v TO joe;', 'running'],
  ['ghost', 'CREATE TABLE t (n int); ALTER TABLE t OWNER TO joe;', 'exited'],
])('the start-up file %s, "%s", leaves the server %s', async (name, sql, state) => {
  await start(name, 'postgres:16', sql);
  expect(await run(`docker inspect -f '{{.State.Status}}' ${name}`)).toBe(`${state}\n`);
});

test.each([
  'SET ROLE postgres',
  'CREATE DATABASE copy TEMPLATE postgres',
  'GRANT SELECT (n) ON t TO joe',
  'GRANT USAGE ON SCHEMA other TO joe',
])('%s says that it has no effect', async (sql) => {
  expect(await run(`docker exec pg16 psql -U postgres -c '${sql}'`)).toContain('not emulated by Swarmbox');
});

test.each(['mysql:5.7', 'mariadb:10.11'])('in %s, GRANT can create an account', async (image) => {
  const name = image.replace(/\W/g, '');
  await start(name, image, "CREATE DATABASE shop_1; GRANT ALL ON `shop_%`.* TO 'joe'@'%' IDENTIFIED BY 'q';");
  expect(await run(`docker exec -e MYSQL_PWD=q ${name} mysql -ujoe shop_1 -e 'CREATE TABLE t (n int)'`)).toBe('');
});
