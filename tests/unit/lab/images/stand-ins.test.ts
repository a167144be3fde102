import { describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf, type LabHeader } from '../../../../src/lab/index.ts';

/* Unknown images run as stand-ins. Services that would fail with the real image must fail too. */

function desk(own?: NonNullable<LabHeader['own']>) {
  const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'stand-ins');
  const lab = createLab({ ...header, ...(own ? { own } : {}) });
  return async (line: string): Promise<string> => {
    const { stdout, stderr } = await runCommand(lab, 'swarm-manager', line);
    return stdout + stderr;
  };
}

/** Whether a service with such a health check runs until the check has a result. */
async function comesUp(image: string, options: string): Promise<boolean> {
  const typed = desk();
  const health = '--health-interval 2s --health-retries 2 --health-timeout 2s';
  await typed(`docker service create -d --name one ${health} ${options} ${image}; sleep 25`);
  return (await typed("docker service ls --format '{{.Replicas}}'")) === '1/1\n';
}

describe('a stand-in', () => {
  it('shows in its log, on its page and in its configuration that it is a stand-in', async () => {
    const typed = desk();
    await typed('docker run -d --name one -p 80:3000 somebody/app:1.4; sleep 1');
    const [first] = (await typed('docker logs one')).split('\n');
    expect(first).toBe(
      'Swarmbox does not know the image somebody/app:1.4: this stand-in takes its place and answers on port 3000.',
    );
    expect(await typed('curl -s localhost')).toContain('<title>somebody/app</title>');
    expect(await typed('docker image inspect somebody/app:1.4')).toContain(
      '"swarmbox.stand-in": "Swarmbox does not know',
    );
  });

  it('answers others on any port if nothing tells which it has', async () => {
    const typed = desk();
    await typed('docker network create back; docker run -d --name api --network back somebody/api; sleep 1');
    const ask = 'docker run --rm --network back alpine wget -qO- http://api';
    expect(await typed(`${ask}:4321/health`)).toContain('"status":"UP"');
  });

  it('refuses other ports than its own', async () => {
    const typed = desk();
    await typed('docker run -d --name one -e PORT=4000 somebody/app; sleep 1');
    expect(await typed('docker exec one curl -s localhost:4000/ready')).toContain('OK');
    expect(await typed('docker exec one curl localhost:4001')).toContain("Couldn't connect to server");
    await typed('docker run -d --name two -e PORT=80 -e API=http://localhost:4000/api somebody/app; sleep 1');
    expect(await typed('docker exec two curl -s localhost:4000/ready')).toContain('OK');
  });

  it('runs a start script: its preparing steps end, the last one serves', async () => {
    const typed = desk();
    const script = 'python manage.py migrate && echo migrated && exec gunicorn app -b 0.0.0.0:8000';
    await typed(`docker run -d --name one somebody/site sh -c '${script}'; sleep 1`);
    expect(await typed('docker logs one')).toMatch(/^migrated\n.*answers on port 8000\.\nSwarmbox skips .*: python\n$/);
    expect(await typed("docker ps --format '{{.Status}}'")).toMatch(/^Up/);
  });

  it('has the script that its command names', async () => {
    const typed = desk();
    await typed('docker run -d --name one somebody/app bash -e scripts/start.sh --all; sleep 1');
    expect(await typed("docker ps --format '{{.Status}}'")).toMatch(/^Up/);
  });

  it('takes the place of a file in a language that is not emulated', async () => {
    const typed = desk();
    await typed('docker run -d --name one -p 80:9411 openjdk:8-jre-alpine java -jar /app/app.jar; sleep 1');
    expect(await typed('curl -s localhost/health')).toContain('"status":"UP"');
    expect(await typed('docker run --rm openjdk:8-jre-alpine java -version 2>&1 | tail -1')).toBe('openjdk 8\n');
  });

  it('takes the place of a program whose name is that of a folder', async () => {
    const typed = desk();
    await typed(
      'docker run -d --name one -w / somebody/app ./run; docker run -d --name two somebody/app ./run; sleep 1',
    );
    expect(await typed("docker ps --format '{{.Status}}'")).toMatch(/^Up.*\nUp/);
  });

  it.each([
    ['curl', "-p 80:3000 --health-cmd 'curl -f http://localhost:3000/health || exit 1'"],
    ['wget', "--health-cmd 'wget -q --spider http://127.0.0.1:8080'"],
    ['nc', "--health-cmd 'nc -z localhost 9000'"],
    ['a language', `--health-cmd 'node -e "require(\\"http\\").get(\\"http://localhost:3000\\")"'`],
    ['a program of its own', "--health-cmd '/app/healthcheck.sh'"],
    ['a queue', "--health-cmd 'celery -A app inspect ping | grep -q OK'"],
  ])('passes a health check by %s', async (_, options) => {
    expect(await comesUp('somebody/app', options)).toBe(true);
  });

  it.each([
    ['asks another port than the published one', "-p 80:3000 --health-cmd 'curl -f http://localhost:3001'"],
    ['calls a mistyped program', "--health-cmd 'curll -f http://localhost:3000'"],
    ['always fails', "--health-cmd 'exit 1'"],
  ])('fails a health check that %s', async (_, options) => {
    expect(await comesUp('somebody/app', options)).toBe(false);
  });
});

describe('an image that cannot be had', () => {
  it.each([
    ['ngnix', 'ngnix:latest'],
    ['nginx:1.99', 'nginx:1.99'],
    ['username/repo:tag', 'username/repo:tag'],
    ['registry.example.com/team/app', 'registry.example.com/team/app:latest'],
    ['registry.your-company.com/app', 'registry.your-company.com/app:latest'],
    ['ghrc.io/somebody/app', 'ghrc.io/somebody/app:latest'],
  ])('%s: docker service ps says so', async (image, shown) => {
    const typed = desk();
    await typed(`docker service create -d --name one ${image}; sleep 20`);
    expect(await typed("docker service ps --no-trunc one --format '{{.Error}}'")).toContain(
      `"No such image: ${shown}"\n`,
    );
  });
});

describe("somebody's own registry", () => {
  const image = 'registry.mycorp.com/team/app:1.0';
  const ecr = '123456789012.dkr.ecr.eu-west-1.amazonaws.com';

  it.each([image, 'registry.mycorp.com:5000/app', `${ecr}/app:v3`])('lets everybody in: %s', async (name) => {
    const typed = desk();
    await typed(`docker service create -d --name one -p 80:3000 ${name}; sleep 10`);
    expect(await typed("docker service ls --format '{{.Replicas}}'; curl -s localhost/health")).toMatch(/^1\/1\n\{"st/);
  });

  it('may have copies of official images, and takes pushed ones', async () => {
    const typed = desk();
    await typed('docker run -d --name copy -p 80:80 registry.mycorp.com/proxy/library/nginx:1.27; sleep 1');
    expect(await typed('curl -s localhost')).toContain('Welcome to nginx!');
    expect(await typed(`docker tag alpine:3.22 ${image}; docker push ${image}`)).toMatch(
      /\n1\.0: digest: sha256:\w+ size: \d+\n$/,
    );
    await typed(`docker rmi ${image}`);
    expect(await typed(`docker run --rm ${image} cat /etc/alpine-release`)).toMatch(/^3\.22/);
  });

  it('requires a login if the lab defines one', async () => {
    const typed = desk({ logins: { 'registry.mycorp.com': 'joe:secret', [ecr]: 'AWS:token' } });
    expect(await typed(`docker pull ${ecr}/app:v3`)).toBe(
      `Error response from daemon: Head "https://${ecr}/v2/app/manifests/v3": no basic auth credentials\n`,
    );
    const logIn = 'docker login registry.mycorp.com -u joe -p';
    expect(await typed(`${logIn} wrong`)).toContain('failed with status: 401 Unauthorized');
    expect(await typed(`docker pull -q ${image}`)).toContain('no basic auth credentials');
    expect(await typed(`${logIn} secret`)).toContain('Login Succeeded');
    expect(await typed(`docker pull -q ${image}`)).toBe(`${image}\n`);
  });

  it('has images that behave as the lab defines', async () => {
    const typed = desk({
      images: {
        'registry.mycorp.com/team/app': {
          port: 8080,
          startsIn: 3,
          log: 'ready {version}',
          answers: { '/health': { status: 503, body: '{"db":false}' }, '*': 'hello' },
          tags: ['1.0'],
        },
        job: { exit: { status: 3, after: 2 } },
      },
    });
    await typed(`docker run -d --name one -p 80:8080 -p 81:3000 ${image}; sleep 1`);
    expect(await typed('curl -s localhost || echo not yet')).toBe('not yet\n');
    await typed('sleep 3');
    expect(
      await typed(
        'docker logs one; curl -s localhost; curl -si localhost/health | tr -d "\\r"; curl -s localhost:81 || echo; ',
      ),
    ).toMatch(
      /^ready 1\.0\nhelloHTTP\/1\.1 503 .*\n(.+\n)*content-type: application\/json.*\n(.+\n)*\n\{"db":false\}\n$/i,
    );
    expect(await typed('docker pull registry.mycorp.com/team/app:2.0')).toContain('manifest unknown');
    expect(await typed('docker run job > /dev/null 2>&1; echo $?')).toBe('3\n');
  });
});

it('a digest that was copied from the real registry names the image of its tag', async () => {
  const digest = 'sha256:28402db69fec7c17e179ea87882667f1e054391138f77ffaf0c3eb388efc3ffb';
  const typed = desk();
  expect(await typed(`docker pull -q nginx:1.27@${digest}`)).toBe(`docker.io/library/nginx:1.27@${digest}\n`);
  const none = `sha256:${'0'.repeat(64)}`;
  expect(await typed(`docker pull nginx@${none}`)).toContain('manifest unknown');
});
