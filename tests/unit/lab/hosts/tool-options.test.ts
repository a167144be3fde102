import { beforeAll, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/* The programs in images that real-options.json has no lists for. */

let lab: Lab;

beforeAll(() => {
  lab = createLab(headerOf({ hosts: [{ name: 'node1', address: '192.168.99.101' }] }, 'tools'));
});

const PROJECT = `mkdir /app; cd /app; echo 'listen(80)' | tee app.js > main.go
echo '{"scripts": {"say": "echo"}, "dependencies": {"a": "1"}, "devDependencies": {"b": "1"}}' > package.json`;

const inImage = (image: string, line: string) =>
  runCommand(lab, 'node1', `docker run -q --rm -i --entrypoint sh ${image} -e <<'END'\n${PROJECT}\n${line}\nEND`);

describe('a tool in an image', () => {
  it.each([
    ['node', 'npm ci -s --no-audit --no-fund; ls node_modules', 'a\nb\n'],
    ['node', 'npm ci -s --omit=dev; ls node_modules', 'a\n'],
    ['node', 'npm ci -s --omit dev --include=dev; ls node_modules', 'a\nb\n'],
    ['node', 'npm i -s --only=production --loglevel error; ls node_modules', 'a\n'],
    ['node', 'npm i -s; npm prune --production; ls node_modules', 'a\n'],
    ['node', 'yarn -s --frozen-lockfile --production=false; ls node_modules', 'a\nb\n'],
    ['node', 'cd /; npm ci -s --prefix app; ls app/node_modules', 'a\nb\n'],
    ['node', 'npm run -s say -- --port "8  0"; yarn -s say -v; yarn run -s say -g', '--port 8  0\n-v\n-g\n'],
    ['node', 'npm run build --if-present; corepack prepare pnpm@9 --activate', ''],
    [
      'node',
      'npm ci -s --audit=false --progress=false --maxsockets 1; yarn -s --check-files; ls node_modules',
      'a\nb\n',
    ],
    ['node', 'node -r dotenv/config --trace-deprecation --version >/dev/null', ''],
    ['postgres', 'psql -P pager=off -V >/dev/null', ''],
    ['mysql', 'mysql --connect-timeout=3 -V >/dev/null', ''],
    ['golang', 'go mod download -x; go build -a -ldflags "-s -w" -o=/out/web -trimpath .; ls /out', 'web\n'],
    ['golang', 'cd /; go build -installsuffix cgo -o /out/web -trimpath ./app; ls /out', 'web\n'],
    [
      'python',
      'python -m venv /v; . /v/bin/activate; which pip; deactivate; which pip',
      '/v/bin/pip\n/usr/local/bin/pip\n',
    ],
    ['python', 'echo "import sys; print(sys.argv)" > a.py; python -u a.py -s', "['a.py', '-s']\n"],
    ['alpine', 'apk add -q --virtual .deps curl jq; apk del -q .deps; apk info; ! which curl', ''],
    ['alpine', 'apk add -q make; apk add -qt .deps make jq; apk del -q .deps; apk info', 'make\n'],
    ['alpine', 'apk add -qt .deps make jq; apk add -q make; apk del -q .deps; apk info', 'make\n'],
    ['alpine', 'apk add -qt .a make jq; apk add -qt .b make; apk del -q .a; apk info', 'make\n.b\n'],
    ['debian', `bash -c 'printf -vx a; echo $x; kill -s 0 $$'`, 'a\n'],
    ['debian', 'bash -c "time -p sleep 1" 2>&1', 'real 1.00\nuser 0.00\nsys 0.00\n'],
  ])('follows its options in %s: %s', async (image, line, stdout) => {
    expect(await inImage(image, line)).toMatchObject({ stdout, stderr: '', exit: 0 });
  });

  it.each([
    ['node', 'npm install --dry-run'],
    ['node', 'npm run say --workspaces'],
    ['node', 'npm config get registry'],
    ['node', 'corepack disable'],
    ['node', 'npx --package=a vite build'],
    ['node', 'timeout 1 node --check app.js'],
    ['golang', 'go build -n'],
    ['golang', 'go mod graph'],
    ['golang', 'go env GOPATH'],
    ['golang', 'go version -m app'],
    ['python', 'python -m venv --clear v'],
    ['python', 'python -m json.tool --sort-keys package.json'],
    ['python', 'timeout 1 python -m http.server --bind 127.0.0.1'],
    ['node', 'yarn global add serve'],
    ['alpine', 'busybox --list'],
    ['debian', 'service --status-all'],
    ['mariadb', 'healthcheck.sh --replication'],
    ['httpd', 'timeout 1 httpd -t'],
    ['postgres', 'psql -P border=2'],
    ['postgres', 'pg_ctl status'],
    ['mysql:5.7', 'mysqldump --xml'],
    ['mariadb', 'mariadb-upgrade'],
    ['redis', 'redis-benchmark'],
    ['alpine', 'lsof'],
    ['nicolaka/netshoot', 'iperf3 -s'],
    ['nicolaka/netshoot', 'tracepath node1'],
    ['debian', '(apt-get update; apt-get install -y sysstat) > /dev/null 2>&1; iostat'],
  ])('is refused in %s: %s', async (image, line) => {
    const { stderr, exit } = await inImage(image, line);
    expect(stderr).toMatch(/^.* is not emulated by Swarmbox.*\n$/);
    expect(exit).not.toBe(0);
  });

  it('says which options of a server have no effect', async () => {
    const app = 'printf "import flask\\napp = flask.Flask(__name__)" > app.py; pip install -q flask';
    const { stderr } = await inImage('python', `${app}; timeout 1 flask run --port=80 --reload`);
    expect(stderr.match(/.*Swarmbox.*/g)).toEqual(['flask: --reload is not emulated by Swarmbox and has no effect']);
  });
});
