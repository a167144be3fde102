import { describe, expect, test } from 'vitest';
import { createsSwarm, isList, leavesSwarm, needsManager, runsUntilStopped } from '../../../src/blocks/commands.ts';
import { diagnose } from '../../../src/lessons/diagnose/diagnose.ts';
import { explainTypeAhead } from '../../../src/lessons/diagnose/running.ts';
import { blanked } from '../../../src/lessons/model/hints.ts';
import { effectOf } from '../../../src/shell/command-effect.ts';
import { kindOf } from '../../../src/shell/command-kind.ts';
import { troubleOf } from '../../../src/ui/lab/why/command-trouble.ts';
import { unrunCommand } from '../../../src/ui/lesson/goal/unrun-command.ts';

/* Everything that reads a command line must agree on what it runs, however that's spelled. */

const ruleFor = (command: string, output = ''): string | undefined => diagnose({ command, host: 'a', output })?.rule;

describe.each([
  'docker',
  'sudo docker',
  'sudo -u root docker',
  '/usr/bin/docker',
  'TAG="1 2" docker',
  'docker --context prod',
  'docker --context=prod -D',
  'docker -H ssh://swarm-worker1',
  'docker \\\n ',
])('a line that begins with %j', (docker) => {
  test('has the kind and the effect of its command', () => {
    expect(kindOf(`${docker} service list`)).toBe('docker service ls');
    expect(kindOf(`${docker} container rm web`)).toBe('docker rm');
    expect(kindOf(`${docker} container ls`)).toBe('docker ps');
    expect(effectOf(`${docker} service list`)).toBe('looked');
    expect(effectOf(`${docker} container remove web`)).toBe('changed');
  });

  test('gets the same tips', () => {
    expect(ruleFor(`${docker} service create nginx --name web`)).toBe('option-after-image');
    expect(ruleFor(`${docker} container run --privileged nginx -p 80:80`)).toBe('option-after-image');
    expect(ruleFor(`${docker} service ls web`, "'docker service ls' accepts no arguments")).toBe('takes-no-name');
    expect(ruleFor(`${docker} stack up -c a.yml a`, 'open a.yml: no such file or directory')).toBe('no-such-file');
    expect(explainTypeAhead(`${docker} service scale web=2`)?.en).toContain('`docker service scale`');
    expect(blanked(`${docker} service rm web`)).toMatch(/ service rm ___$/);
  });

  test('is treated the same by Run buttons', () => {
    expect(createsSwarm(`${docker} swarm init`)).toBe(true);
    expect(needsManager(`${docker} network create --driver=overlay shop`)).toBe(true);
    expect(needsManager(`${docker} network create overlay`)).toBe(false);
    expect(isList(`${docker} node list`)).toBe(true);
    expect(runsUntilStopped(`${docker} run --name web-d nginx -d`)).toBe(true);
    expect(runsUntilStopped(`${docker} run -dit nginx`)).toBe(false);
  });

  test('is worth asking about if it keeps waiting', () => {
    const command = { id: 1, text: `${docker} image pull nginx`, at: 0 };
    expect(troubleOf(command, 60_000_000)).toBe('waiting');
  });
});

test.each(['echo "docker swarm leave"', 'ls # docker swarm leave', 'cat > a.sh <<EOF\ndocker swarm leave\nEOF'])(
  '%j only mentions a command',
  (line) => {
    expect(kindOf(line)).not.toContain('docker');
    expect(effectOf(line.replace('> a.sh', ''))).toBe('looked');
    expect(leavesSwarm(line)).toBe(false);
  },
);

test.each([
  'ssh -p 22 worker "sudo docker swarm leave"',
  'for n in 1 2; do docker-machine ssh node$n docker swarm leave; done',
  'vagrant ssh worker -c "docker swarm leave"',
  'multipass exec worker -- docker swarm leave',
  "docker exec -it worker sh -c 'docker swarm leave'",
  'result=$(docker swarm leave)',
  'ssh worker <<EOF | tail\ndocker swarm leave\nEOF',
  "ssh worker sudo bash -s <<'EOF'\ndocker swarm leave\nEOF",
])('%j runs a command within another', (line) => {
  expect(leavesSwarm(line)).toBe(true);
  expect(effectOf(line)).toBe('changed');
});

test('a semicolon in quotes separates no commands', () => {
  expect(unrunCommand(['echo a', 'ls', 'pwd'], ['echo "a; ls "'])).toBe(1);
  expect(blanked('sh -c "a; b" || echo c')).toBe('sh -c ___ || echo ___');
});

test('a tip still recognizes a command after an alias for docker', () => {
  expect(ruleFor('d service update --publish 80 web', 'unknown flag: --publish')).toBe('update-adds');
});
