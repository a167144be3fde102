import { beforeEach, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

const hosts = [{ name: 'one', address: '192.168.99.101' }];
let lab: Lab;

async function type(line: string): Promise<string> {
  const { stdout, stderr } = await runCommand(lab, 'one', line);
  return stdout + stderr;
}

beforeEach(() => {
  lab = createLab(headerOf({ hosts, swarm: ['one'] }, 'git'));
});

describe('git clone', () => {
  it('clones a tutorial’s repository, whose stack can be deployed', async () => {
    expect(await type('git clone https://github.com/docker/example-voting-app')).toBe(
      "Cloning into 'example-voting-app'...\n",
    );
    await type('cd example-voting-app && docker stack deploy --compose-file=docker-stack.yml voting_stack');
    expect(await type('docker stack ls')).toBe('NAME           SERVICES\nvoting_stack   6\n');
  });

  it('clones programs that can be built and run: those of linkextractor', async () => {
    const there = (line: string): Promise<string> => type(`cd linkextractor && ${line}`);
    await type('git clone https://github.com/ibnesayeed/linkextractor.git');
    await there('git checkout -q step2; docker build -q -t step2 .');
    expect(await type('docker run --rm step2 http://example.com/')).toMatch(
      /^\[.+\]\(https:\/\/www\.iana\.org\/domains\/example\)\n$/,
    );
    await there('git checkout -q step6; docker compose up -d --build; sleep 2');
    const found = JSON.parse(await type('curl -s localhost:4567/api/http://example.com/')) as unknown;
    expect(found).toEqual([{ href: 'https://www.iana.org/domains/example', text: expect.any(String) }]);
    expect(JSON.parse(await type('curl -s localhost:4567/api/http://example.com/'))).toEqual(found);
    expect(await there('cat logs/extraction.log')).toBe('MISS http://example.com/\nHIT http://example.com/\n');
  });

  it('reports a missing repository as git does', async () => {
    expect(await type('git clone https://github.com/nobody/nothing.git; echo $?')).toMatch(
      /fatal: repository 'https:\/\/github.com\/nobody\/nothing.git\/' not found\n$/,
    );
    expect(await type('git clone https://example.com/a.git')).toContain('not valid: is this a git repository?');
    expect(await type('git clone https://nosuch.example/a/b')).toContain('Could not resolve host: nosuch.example');
    expect(await type('mkdir -p labs/x; git clone https://github.com/docker/labs; echo $?')).toBe(
      "128\nfatal: destination path 'labs' already exists and is not an empty directory.\n",
    );
    expect(await type('git status')).toBe('fatal: not a git repository (or any of the parent directories): .git\n');
  });
});

describe('a working tree', () => {
  it('can be switched to another branch, unless changes would be lost', async () => {
    await type('git clone https://github.com/ibnesayeed/linkextractor.git');
    const there = (line: string): Promise<string> => type(`cd linkextractor && ${line}`);
    expect(await there('git checkout step0 2>&1 && ls')).toBe(
      "branch 'step0' set up to track 'origin/step0'.\nSwitched to a new branch 'step0'\nREADME.md\nlinkextractor.py\n",
    );
    expect(await there('git checkout step1 2>/dev/null; sed -i s/FROM/from/ Dockerfile; git checkout step3')).toContain(
      'error: Your local changes to the following files would be overwritten by checkout:\n\tDockerfile\n',
    );
    expect(await there('git reset --hard; git checkout -q step4 2>&1; tree api')).toMatch(
      /^HEAD is now at [0-9a-f]{7} .*\napi\n├── Dockerfile\n/,
    );
  });

  it('records what is added and committed', async () => {
    const there = (line: string): Promise<string> => type(`cd /tmp && ${line}`);
    await there('git init; git config --global user.email me@example.com; git config user.name Me');
    expect(await there('echo one > a; git add a; git commit -m First')).toMatch(
      /^\[master \(root-commit\) [0-9a-f]{7}\] First\n 1 file changed, 1 insertion\(\+\)\n create mode 100644 a\n$/,
    );
    expect(await there('echo two >> a; echo b > b; git status -s')).toBe(' M a\n?? b\n');
    expect(await there('git commit -am Second')).toMatch(/\] Second\n 1 file changed, 1 insertion\(\+\)\n$/);
    expect(await there('git log --oneline | cut -d" " -f2; git rev-parse --short HEAD | wc -c')).toBe(
      'Second\nFirst\n8\n',
    );
  });
});
