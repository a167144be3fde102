// @module-tag slow
import { describe, expect, it } from 'vitest';
import { catalogue } from '../../../../src/emulator/images/hub/facts.ts';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';

/* Tests programs, start-up files, passwords and health checks of well-known images, as users' stack files use them.
 */

function desk() {
  const lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'image-programs'));
  return async (line: string): Promise<string> => {
    const { stdout, stderr } = await runCommand(lab, 'swarm-manager', line);
    return stdout + stderr;
  };
}

const quietly = '2> /dev/null';

describe('health checks that people write', () => {
  it.each([
    ['nginx:alpine', 'curl -f http://localhost'],
    ['nginx', 'service nginx status && pidof nginx'],
    ['prom/alertmanager', '/bin/wget -q -Y off http://localhost:9093/metrics -O /dev/null'],
    ['ghcr.io/somebody/prometheus', 'wget -qO- localhost:9090/-/healthy'],
    ['arm64v8/redis', 'redis-cli ping'],
    ['nextcloud', 'curl -f http://localhost'],
    ['rabbitmq:3-management', 'rabbitmq-diagnostics -q ping'],
    ['-e MARIADB_ROOT_PASSWORD=p mariadb', 'healthcheck.sh --connect --innodb_initialized'],
    ['-e MARIADB_ROOT_PASSWORD=p mariadb:10.6', 'mysqladmin ping -h localhost -u root -pp'],
    ['-e POSTGRES_PASSWORD=p postgres:16', 'pg_isready -U postgres'],
    ['mongo', `mongosh --quiet --eval "db.adminCommand('ping').ok" | grep 1`],
    ['redis:7', 'redis-cli ping | grep PONG'],
    ['elasticsearch:7.17.9', `curl -s http://localhost:9200/_cluster/health | grep -vq '"status":"red"'`],
    ['-e POSTGRES_PASSWORD=p postgres:16-alpine', 'bash -c "pg_isready -U postgres"'],
    ['redis redis-sentinel /etc/hostname', 'redis-cli -p 26379 ping'],
    ['-u someone somebody/app', 'whoami | grep someone'],
    ['nocodb/nocodb', 'wget -q --spider --proxy=off localhost:8080 || exit 1'],
  ])('%s: %s', async (image, check) => {
    const typed = desk();
    await typed(`docker run -d --name one ${image} ${quietly}; sleep 8`);
    expect(await typed(`docker exec one sh -c ${JSON.stringify(check)} &> /dev/null; echo $?`)).toBe('0\n');
  });

  it('fail where the image lacks the program', async () => {
    const typed = desk();
    await typed(`docker run -d --name one -e POSTGRES_PASSWORD=p postgres:16 ${quietly}; sleep 3`);
    expect(await typed('docker exec one curl localhost:5432')).toContain('executable file not found in $PATH');
    await typed(`docker run -d --name two rabbitmq ${quietly}; sleep 1`);
    expect(await typed('docker exec two rabbitmq-diagnostics pong; echo $?')).toMatch(/^1\n/);
  });

  it('succeed for all images that define one', { tags: 'slow' }, async () => {
    const typed = desk();
    const names = [...catalogue].filter(([, { healthcheck }]) => healthcheck).map(([name]) => name);
    const own = new Set(names.map((name) => catalogue.get(name)!));
    const tried = names.filter((name) => own.delete(catalogue.get(name)!));
    const env = '-e EULA=TRUE -e HEALTHCHECK_URL=http://localhost:8096/health -e KONG_DATABASE=off';
    for (const [i, name] of tried.entries()) {
      const { latest, tags } = catalogue.get(name)!;
      const tag = latest ?? tags.releases?.split(/[ @]/)[0] ?? 'latest';
      await typed(`docker run -d --name c${String(i)} ${env} ${name}:${tag} ${quietly}`);
    }
    await typed('sleep 100');
    const shown = await typed("docker ps -a --format '{{.Image}} {{.Status}}'");
    expect(shown.split('\n').filter((line) => line !== '' && !line.includes('(healthy)'))).toEqual([]);
  });
});

describe('start-up files', () => {
  it('mysql runs the files of its folder in order, once', async () => {
    const typed = desk();
    await typed('mkdir init; echo "-- first; create\ncreate table t (id int); insert into t values (3);" > init/1.sql');
    await typed(
      `echo 'mysql -uroot -pp app -e "insert into t values (4)" ${quietly}' > init/2.sh; gzip -c init/1.sql > /dev/null`,
    );
    const options = '-e MYSQL_ROOT_PASSWORD=p -e MYSQL_DATABASE=app -v /root/init:/docker-entrypoint-initdb.d';
    await typed(`docker run -d --name db ${options} mysql:8 ${quietly}; sleep 10`);
    expect(await typed(`docker exec db mysql -uroot -pp app -Nse 'select * from t' ${quietly}`)).toBe('3\n4\n');
    await typed('docker restart db; sleep 2');
    expect(await typed(`docker exec db mysql -uroot -pp app -Nse 'select count(*) from t' ${quietly}`)).toBe('2\n');
    // Unlike PostgreSQL, MySQL names a computed column after its expression.
    expect(
      await typed(`docker exec db mysql -uroot -pp app -e "select COUNT(*) from t; select 1, 'a'" ${quietly}`),
    ).toBe('COUNT(*)\n2\n1\ta\n1\ta\n');
  });

  it('postgres runs them too, creates users, and exits if a file has an error', async () => {
    const typed = desk();
    await typed(
      `mkdir init; echo "create table t (id int); create user joe with password 'x'; insert into t values (3)" > init/a.sql`,
    );
    const run = 'docker run -d -e POSTGRES_PASSWORD=p -v /root/init:/docker-entrypoint-initdb.d --name';
    await typed(`docker network create n; ${run} db --network n postgres:16 ${quietly}; sleep 5`);
    expect(await typed("docker exec db psql -U postgres -tAc 'select * from t'")).toBe('3\n');
    const joe = 'docker run --rm --network n -e PGPASSWORD';
    expect(await typed(`${joe}=x postgres:16 psql -h db -U joe -d postgres -tAc 'select 1'`)).toBe('1\n');
    expect(await typed(`${joe}=y postgres:16 psql -h db -U joe -d postgres -tAc 'select 1'`)).toContain(
      'password authentication failed for user "joe"',
    );
    expect(await typed('docker logs db 2>&1 | tail -2')).toMatch(
      /FATAL: {2}password authentication failed for user "joe"\n.* DETAIL: {2}Connection matched file ".*pg_hba.conf" line \d+: "host all all all scram-sha-256"\n$/,
    );
    expect(await typed("docker exec db psql -U postgres -c '\\dn'")).toMatch(/^psql: \\dn is not emulated by Swarmbox/);
    await typed(`echo 'insert into nosuch values (1)' > init/b.sql; ${run} two postgres:16; sleep 5`);
    expect(await typed('docker logs two 2>&1 | tail -1')).toBe(
      'psql:/docker-entrypoint-initdb.d/b.sql:1: ERROR:  relation "nosuch" does not exist\n',
    );
    expect(await typed("docker inspect -f '{{.State.ExitCode}}' two")).toBe('3\n');
  });

  it('postgres copies itself to a standby, where pg_hba.conf lets it', async () => {
    const typed = desk();
    await typed(`mkdir init; echo "create role copy with replication login password 'c'" > init/a.sql`);
    const run = `docker run -d --network n -v /root/init:/docker-entrypoint-initdb.d -e POSTGRES_PASSWORD=p`;
    await typed(`docker network create n; ${run} --name db postgres:16 ${quietly}; sleep 5`);
    await typed(`cat > copy.sh <<'END'
#!/bin/bash
until pg_isready -h db; do sleep 1; done
until pg_basebackup -h db -U copy -D "$PGDATA" -R; do sleep 1; done
chown -R postgres:postgres "$PGDATA"
exec gosu postgres postgres
END
chmod +x copy.sh`);
    const standby = 'docker run -d --network n -e PGPASSWORD=c -v /root/copy.sh:/copy.sh --name two';
    await typed(`${standby} postgres:16 /copy.sh ${quietly}; sleep 5`);
    expect(await typed('docker logs two')).toContain(
      'FATAL:  no pg_hba.conf entry for replication connection from host "172.18.0.3", user "copy", no encryption\n',
    );
    await typed(`docker exec db sh -c 'echo host replication copy samenet md5 >> $PGDATA/pg_hba.conf'; sleep 5`);
    expect(await typed('docker logs two | tail -1')).toContain('started streaming WAL from primary');
    await typed(`docker exec db psql -U postgres -c 'create table t (id int)' -c 'select 1'`);
    await typed(`docker exec db psql -U postgres -c 'insert into t values (7)'`);
    const asked = "docker exec two psql 'postgres://postgres@localhost/postgres' -tAc";
    expect(await typed(`${asked} 'select * from t'`)).toBe('7\n');
    expect(await typed(`${asked} 'select pg_is_in_recovery()'`)).toBe('t\n');
    expect(await typed(`${asked} 'insert into t values (8)'`)).toBe(
      'ERROR:  cannot execute INSERT in a read-only transaction\n',
    );
  });

  it.each([
    ['postgres:16', '-e POSTGRES_PASSWORD=p', 'psql -U postgres', 'pg_dump -U postgres postgres'],
    ['mysql:8', '-e MYSQL_ROOT_PASSWORD=p -e MYSQL_DATABASE=a', 'mysql -uroot -pp a', 'mysqldump -uroot -pp a'],
    [
      'mariadb:11',
      '-e MARIADB_ROOT_PASSWORD=p -e MARIADB_DATABASE=a',
      'mariadb -uroot -pp a',
      'mariadb-dump -uroot -pp a',
    ],
  ])('%s writes a dump that it can read again', async (image, env, client, dump) => {
    const typed = desk();
    await typed(`docker run -d --name db ${env} ${image} ${quietly}; sleep 10`);
    const inside = (line: string) => typed(`docker exec db sh -c ${JSON.stringify(line)} ${quietly}`);
    await inside(`echo "create table t (id int, name text); insert into t values (7, 'it''s')" | ${client}`);
    await inside(`${dump} > /dump.sql; echo 'drop table t' | ${client}; ${client} < /dump.sql`);
    expect(await inside(`echo 'select * from t;' | ${client}`)).toMatch(/7.*it's/);
    expect(await typed(`docker exec db ${dump}x`)).toMatch(/database "postgresx" does not exist|Unknown database 'ax'/);
  });

  it('postgres 18 refuses a volume where older versions had it', async () => {
    const typed = desk();
    const run = 'docker run --rm -e POSTGRES_PASSWORD=p -v data:/var/lib/postgresql/data';
    expect(await typed(`${run} postgres:18; echo $?`)).toMatch(
      /^1\n[^]*Error: in 18\+, these Docker images are configured/,
    );
  });

  it('nginx fills in its templates and runs scripts', async () => {
    const typed = desk();
    await typed("mkdir t d; echo 'server { listen 80; location / { return 200 ${HI}; } }' > t/default.conf.template");
    await typed("printf '#!/bin/sh\\necho from a script\\n' > d/40-own.sh; chmod +x d/40-own.sh");
    const mounts = '-v /root/t:/etc/nginx/templates -v /root/d/40-own.sh:/docker-entrypoint.d/40-own.sh';
    await typed(`docker run -d --name web -e HI=there -p 80:80 ${mounts} nginx; sleep 1`);
    expect(await typed('curl -s localhost')).toBe('there');
    expect(await typed('docker logs web')).toContain('Launching /docker-entrypoint.d/40-own.sh\nfrom a script\n');
  });
});

describe('passwords', () => {
  it('redis asks for the one of its command line or file', async () => {
    const typed = desk();
    await typed('docker run -d --name one redis redis-server --requirepass s; sleep 1');
    expect(await typed('docker exec one redis-cli ping')).toBe('NOAUTH Authentication required.\n\n');
    expect(await typed('docker exec one redis-cli --no-auth-warning -a s ping')).toBe('PONG\n');
    expect(await typed('docker exec -e REDISCLI_AUTH=s one redis-cli ping')).toBe('PONG\n');
    await typed(
      "echo 'requirepass f' > redis.conf; docker run -d --name two -v /root/redis.conf:/r.conf redis /r.conf; sleep 1",
    );
    expect(await typed('docker exec -e REDISCLI_AUTH=f two redis-cli ping')).toBe('PONG\n');
  });

  it('mysqladmin changes one, as in the rotation of a secret', async () => {
    const typed = desk();
    await typed(`docker run -d --name db -e MYSQL_ROOT_PASSWORD=one mysql:8 ${quietly}; sleep 8`);
    await typed("docker exec db bash -c 'mysqladmin -uroot -pone password two'");
    expect(await typed(`docker exec db mysql -uroot -ptwo -Nse 'select 1' ${quietly}`)).toBe('1\n');
    expect(await typed("docker exec db mysql -uroot -pone -e 'select 1'")).toContain('Access denied');
  });
});

describe('commands in place of the image’s own', () => {
  it.each([
    ['docker:cli sh -c "echo hi"', 'hi\n'],
    [`-e A=1 -e B=2 nginx sh -c 'echo \\$A \\$B | envsubst "\\$A"'`, '1 $B\n'],
    ['nginx nosuch', '/docker-entrypoint.sh: 47: exec: nosuch: not found\n'],
    ['alicek106/book:hostname sh -c "hostname | wc -c"', '13\n'],
    ['alicek106/book:curl ping -c 1 127.0.0.1 | head -1', 'PING 127.0.0.1 (127.0.0.1) 56(84) bytes of data.\n'],
    ['ubuntu:14.04 ifconfig eth0 | head -1 | cut -c -38', 'eth0      Link encap:Ethernet  HWaddr \n'],
  ])('docker run %s', async (line, printed) => {
    const typed = desk();
    const [image = ''] = line.replace(/^(-e \S+ )*/, '').split(' ');
    await typed(`docker pull -q ${image}`);
    expect(await typed(`docker run --rm ${line}`)).toBe(printed);
  });

  it('the client of docker:cli uses the engine whose socket is mounted', async () => {
    const typed = desk();
    await typed('docker pull -q docker:cli');
    const run = 'docker run --rm -v /var/run/docker.sock:/var/run/docker.sock --name cli docker:cli';
    expect(await typed(`${run} ps --format '{{.Names}}'`)).toBe('cli\n');
  });
});

describe('start scripts and configuration that people mount', () => {
  it.each([
    ['minio/minio', '/own.sh', 'exec minio server /data'],
    ['elasticsearch:7.17.9', '/own.sh', 'exec /usr/local/bin/docker-entrypoint.sh eswrapper'],
    ['php:8.3-fpm', '/own.sh', 'exec php-fpm'],
    ['grafana/grafana', '/own.sh', 'echo > /etc/grafana/provisioning/datasources/one.yml && . /run.sh'],
    ['prom/prometheus', '/own.sh', 'exec prometheus --config.file=/etc/prometheus/prometheus.yml'],
    ['somebody/app', 'bin/start.sh', ''],
  ])('%s runs after %s: %s', async (image, script, text) => {
    const typed = desk();
    await typed(`echo '${text}' > /root/own.sh`);
    await typed(`docker run -d --name one --entrypoint sh -v /root/own.sh:/own.sh ${image} ${script}; sleep 5`);
    expect(await typed("docker ps --format '{{.Names}}'")).toBe('one\n');
  });

  it('nginx takes empty words in its configuration, as in maps', async () => {
    const typed = desk();
    await typed(`echo "map \\$http_upgrade \\$connection { default upgrade; '' close; }" > /root/one.conf`);
    const mount = '-v /root/one.conf:/etc/nginx/conf.d/default.conf';
    expect(await typed(`docker run --rm ${mount} nginx:1.27 nginx -t`)).toContain('test is successful');
  });

  it('traefik leaves out entry points for UDP, and says when a port is taken', async () => {
    const typed = desk();
    const run = 'docker run -d --name one traefik:v3.5 --entrypoints.dns.address=:53 --entrypoints';
    await typed(`${run}.other.address=:53/udp; sleep 2`);
    expect(await typed("docker inspect -f '{{.State.Status}}' one; docker rm -f one")).toBe('running\none\n');
    await typed(`${run}.other.address=:53; sleep 2`);
    expect(await typed('docker logs one')).toContain('listen tcp :53: bind: address already in use"\n');
  });

  it('node gets pnpm from npm or corepack', async () => {
    const typed = desk();
    const run = 'docker run --rm node:18-alpine sh -c';
    expect(await typed(`${run} 'npm i -g pnpm > /dev/null; pnpm --version' ${quietly}`)).toBe('11.3.0\n');
    expect(await typed(`${run} 'corepack enable && pnpm --version'`)).toBe('11.3.0\n');
    expect(await typed(`${run} 'pnpm --version'`)).toContain('pnpm: not found');
  });

  it("nginx includes the parameters of PHP's server", async () => {
    const typed = desk();
    const server = 'server { location / { include fastcgi_params; } }';
    await typed(`echo '${server}' > /root/one.conf`);
    const mount = '-v /root/one.conf:/etc/nginx/conf.d/default.conf';
    expect(await typed(`docker run --rm ${mount} nginx:1.27 nginx -t`)).toContain('test is successful');
  });
});
