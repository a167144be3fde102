import { describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';

/* Images that hosts do not have from the start: the tests pull, start and use them as tutorials do. */

function desk(swarm = false) {
  const hosts = ['node1', 'node2'];
  const topology = hosts.map((name, i) => ({ name, address: `192.168.99.10${String(i + 1)}` }));
  const lab = createLab(headerOf({ hosts: topology, ...(swarm ? { swarm: hosts } : {}) }, 'hub'));
  const typed = async (line: string): Promise<string> => {
    const { stdout, stderr } = await runCommand(lab, 'node1', line);
    return stdout + stderr;
  };
  /** The page that the browser shows. */
  const browse = async (url: string): Promise<string> => {
    let page = '';
    const end = lab.output.subscribe((message) => {
      if (message.type === 'request.done') page = message.body;
    });
    lab.input({ type: 'request', id: 'page', url });
    await typed('sleep 1');
    end();
    return page;
  };
  return Object.assign(typed, { lab, browse });
}

describe('databases', () => {
  it('postgres requires a password, keeps its tables in a volume and refuses those of another version', async () => {
    const typed = desk();
    expect(await typed('docker run postgres:14')).toContain(
      'Error: Database is uninitialized and superuser password is not specified.\n',
    );
    const run = 'docker run -d -e POSTGRES_PASSWORD=x -v data:/var/lib/postgresql/data --name';
    await typed(`${run} db postgres:14 2> /dev/null; sleep 3`);
    expect(await typed('docker exec db pg_isready')).toBe('/var/run/postgresql:5432 - accepting connections\n');
    const sql = "create table t (id serial, name text); insert into t (name) values ('a'), ('b'); select * from t";
    expect(await typed(`docker exec -u postgres db psql -c "${sql}"`)).toBe(
      'CREATE TABLE\nINSERT 0 2\n id | name \n----+------\n  1 | a\n  2 | b\n(2 rows)\n\n',
    );
    expect(await typed("docker exec -u postgres db psql -c '\\dt'")).toBe(
      '        List of relations\n Schema | Name | Type  |  Owner   \n--------+------+-------+----------\n public | t    | table | postgres\n(1 row)\n\n',
    );
    await typed(`docker rm -f db; ${run} again postgres:14; sleep 1`);
    expect(await typed('docker exec again psql -U postgres -c "select count(*) from t"')).toContain('\n     2\n');
    expect(await typed('docker logs again')).toContain('appears to contain a database; Skipping initialization\n');
    expect(
      await typed(`docker rm -f again; ${run} newer postgres:16 2> /dev/null; sleep 1; docker logs newer`),
    ).toContain('was initialized by PostgreSQL version 14, which is not compatible with this version 16.');
  });

  it('mysql creates the configured database and user, and checks logins', async () => {
    const typed = desk();
    const env = '-e MYSQL_ROOT_PASSWORD=r -e MYSQL_DATABASE=app -e MYSQL_USER=joe -e MYSQL_PASSWORD=p';
    await typed(`docker run -d --name db ${env} mysql:8 2> /dev/null; sleep 8`);
    expect(await typed('docker exec db mysqladmin ping')).toBe('mysqld is alive\n');
    expect(
      await typed('docker exec db mysql -ujoe -pp app -e "create table t (id int); show tables" 2> /dev/null'),
    ).toBe('Tables_in_app\nt\n');
    expect(await typed('docker exec db mysql -uroot -e "show databases"')).toBe(
      "ERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: NO)\n",
    );
  });

  it('redis keeps its keys after a restart', async () => {
    const typed = desk();
    await typed('docker run -d --name cache redis:alpine 2> /dev/null; sleep 1');
    expect(await typed('docker exec cache redis-cli ping')).toBe('PONG\n');
    await typed(
      'docker exec cache redis-cli set a 1; docker exec cache redis-cli incr a; docker restart cache; sleep 1',
    );
    expect(await typed('docker exec cache redis-cli get a; docker exec cache redis-cli get b')).toBe('2\n\n');
  });
});

describe('the example voting app', () => {
  it('counts votes, from redis through the worker to postgres', async () => {
    const typed = desk(true);
    const service = 'docker service create -d --network app --name';
    await typed('docker network create -d overlay app');
    await typed(`${service} redis redis:alpine; ${service} db -e POSTGRES_PASSWORD=postgres postgres:15-alpine`);
    await typed(`${service} vote -p 8080:80 --replicas 2 dockersamples/examplevotingapp_vote`);
    await typed(`${service} result -p 8081:80 dockersamples/examplevotingapp_result`);
    await typed(`${service} worker dockersamples/examplevotingapp_worker; sleep 40`);
    await typed('for v in a a b a; do curl -s -d vote=$v localhost:8080 > /dev/null; done; sleep 1');
    const page = await typed.browse('node1:8081');
    expect(page).toContain('75.0%');
    expect(page).toContain('4 votes');
    expect(await typed('curl -s localhost:8081'), 'without the script of the page').toContain('{{total}} votes');
    await typed(`docker service update --force db; curl -s -d vote=b localhost:8080 > /dev/null; sleep 5`);
    expect(await typed.browse('node1:8081'), 'after another database').toContain('1 vote<');
  });

  it('continues counting after the host of redis has lost its power', async () => {
    const typed = desk(true);
    const service = 'docker service create -d --network app --name';
    await typed('docker network create -d overlay app');
    await typed(`${service} redis --constraint node.hostname==node2 redis:alpine`);
    await typed(`${service} db --constraint node.hostname==node1 -e POSTGRES_PASSWORD=postgres postgres:15-alpine`);
    for (const part of ['vote -p 8080:80', 'result -p 8081:80', 'worker'])
      await typed(
        `${service} ${part} --constraint node.hostname==node1 dockersamples/examplevotingapp_${part.split(' ')[0] ?? ''}`,
      );
    await typed('sleep 40');
    typed.lab.input({ type: 'power', host: 'node2', on: false });
    await typed('docker service update --constraint-rm node.hostname==node2 redis; sleep 20');
    await typed('curl -s -d vote=a localhost:8080 > /dev/null; sleep 5');
    expect(await typed.browse('node1:8081')).toContain('1 vote<');
  });

  it('asks another question in the images tagged after, and has a health check', async () => {
    const typed = desk();
    await typed('docker run -d --name old dockersamples/examplevotingapp_vote:after 2> /dev/null; sleep 1');
    expect(await typed('docker exec old wget -qO- http://127.0.0.1/ | grep title')).toContain('Java vs .NET!');
    await typed('docker run -d --name vote dockersamples/examplevotingapp_vote 2> /dev/null; sleep 1');
    expect(await typed('docker exec vote curl -f http://localhost | grep title')).toContain('Cats vs Dogs!');
  });
});

describe('the visualizer', () => {
  it('shows the swarm of the engine whose socket it has, once it is healthy', async () => {
    const typed = desk(true);
    const socket = 'type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock';
    const viz = `docker service create -d --name viz -p 8080:8080 --constraint node.role==manager --mount ${socket}`;
    await typed(`${viz} dockersamples/visualizer; sleep 20`);
    // The first health check runs after 30 s.
    expect(await typed('docker service ls --format "{{.Replicas}}"; sleep 25')).toBe('0/1\n');
    expect(await typed('docker ps --format "{{.Status}}"')).toMatch(/\(healthy\)\n$/);
    expect(await typed('curl -s localhost:8080')).toMatch(/<h2>node1<\/h2>[^]*viz\.1[^]*<h2>node2<\/h2>/);
    // Without a leader the engine does not answer for a while.
    await typed('docker node promote node2; sleep 5');
    typed.lab.input({ type: 'power', host: 'node2', on: false });
    expect(await typed('sleep 12; curl -s -m 2 localhost:8080')).toMatch(/<h2>node1<\/h2>[^]*viz\.1/);
  });
});

describe('a server with its own stop signal', () => {
  // haproxy does not start without a configuration.
  it.each(['httpd', '-v /etc/hostname:/usr/local/etc/haproxy/haproxy.cfg haproxy', 'wordpress'])(
    '%s ends at once when it is stopped',
    async (image) => {
      const typed = desk();
      await typed(`docker run -d --name one ${image} 2> /dev/null; sleep 1; docker stop one`);
      expect(await typed('docker inspect -f "{{.State.ExitCode}}" one')).toBe('0\n');
    },
  );
});

describe('docker search', () => {
  it('searches by name, cuts descriptions, filters by stars', async () => {
    const typed = desk();
    expect(await typed('docker search --limit 1 dind')).toMatch(
      /^NAME +DESCRIPTION +STARS +OFFICIAL\ndocker +Docker in a container: latest and dind run a… +\d+ +\[OK\]\n$/,
    );
    expect(await typed('docker search -f stars=19000 --format "{{.Name}} {{.IsOfficial}}" nginx')).toBe('nginx [OK]\n');
  });
});
