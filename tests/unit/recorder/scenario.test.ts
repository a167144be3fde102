import { globSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { allHosts } from '../../conformance/recorder/kit/hosts.ts';
import { parseScenario, ScenarioError, type Action } from '../../conformance/recorder/scenario.ts';

const parse = (...lines: string[]) => parseScenario(lines.join('\n'), 'folder/demo.scenario');

test('a scenario has three hosts and the stand-in images unless it says otherwise', () => {
  expect(parse('# note: only a comment', '$ true')).toEqual({
    file: 'folder/demo.scenario',
    name: 'demo',
    title: '',
    nodes: [
      { host: 'swarm-manager', addr: '192.168.99.101' },
      { host: 'swarm-worker1', addr: '192.168.99.102' },
      { host: 'swarm-worker2', addr: '192.168.99.103' },
    ],
    mesh: false,
    images: 'stand-ins',
    timeout: 100,
    steps: [{ kind: 'cmd', cmd: 'true', tty: false, host: 'swarm-manager', line: 2 }],
  });
  expect(parse('# title: a: b', '# mesh: yes', '# images: real', '# timeout: 300')).toMatchObject({
    title: 'a: b',
    mesh: true,
    images: 'real',
    timeout: 300,
  });
});

test.each([
  ['1', 'swarm-manager .101'],
  ['4 1', 'swarm-manager2 .104, swarm-manager .101'],
  ['swarm-worker2 builder db=192.168.99.7', 'swarm-worker2 .103, builder .106, db .7'],
])('# nodes: %s', (list, expected) => {
  const { nodes } = parse(`# nodes: ${list}`);
  expect(nodes.map(({ host, addr }) => `${host} ${addr.replace('192.168.99', '')}`).join(', ')).toBe(expected);
});

test('conv waits for a row of docker service ls', () => {
  expect(parse('! conv web 2/2').steps[0]).toMatchObject({
    kind: 'until',
    limit: 60,
    cmd: "docker service ls --format '{{.Name}} {{.Replicas}}' | grep -q '^web 2/2'",
  });
  expect(parse('# mesh: yes', '! conv web 2/2').steps[0]).toMatchObject({ limit: 300 });
});

test.each([
  ['docker ps', 'found "docker"'],
  ['$ ', 'expected a command'],
  ['$int soon ls', 'expected a number of seconds'],
  ['~ 1e9', 'expected a number of seconds'],
  ['@builder', 'expected one of swarm-manager, swarm-worker1, swarm-worker2, found "builder"'],
  ['! reboot swarm-manager', 'found "reboot"'],
  ['! powerdown', 'found ""'],
  ['! swarm swarm-manager nobody', 'found "nobody"'],
  ['! capture token ls', 'expected a variable'],
  ["! conv web' 1/1", 'expected a service and replicas'],
  ['! cut swarm-manager swarm-manager', 'expected two different hosts'],
  ['! mtu swarm-manager swarm-worker1', 'expected an MTU'],
  ['%file a.yml', '%file has no matching %end'],
  ['# mesh: true', 'expected one of yes, no'],
  ['# nodes: 7', 'found "7"'],
  ['# nodes: db=192.168.99.1', 'N from 2 to 254'],
  ['# nodes: builder swarm-worker3', '192.168.99.106 is listed twice'],
  ['# nodes: 2', 'must come before the first step'],
])('%s is reported with its file and line', (line, message) => {
  const attempt = () => parse('%file x', '%end', line);
  expect(attempt).toThrow(/^folder\/demo\.scenario:3: /);
  expect(attempt).toThrow(message);
});

test('every committed scenario parses', () => {
  const files = globSync('tests/conformance/**/*.scenario');
  expect(files.length).toBeGreaterThan(0);
  for (const file of files) {
    const hosts = file.includes('recorder/kit/') ? allHosts : undefined;
    expect(parseScenario(readFileSync(file, 'utf8'), file, hosts).steps, file).not.toEqual([]);
  }
});

const text = fc.string({ unit: fc.constantFrom(...Array.from('ab $#@!~%\'"\\\t한\u2028')), maxLength: 12 });
const command = text.map((rest) => `x${rest}`);
const seconds = fc.nat(999).map((tenths) => tenths / 10);
const host = fc.constantFrom('swarm-manager', 'swarm-worker1', 'swarm-worker2');
const pair = fc.uniqueArray(host, { minLength: 2, maxLength: 2 }).map(([a, b]): [string, string] => [a!, b!]);

/** An action, and the lines that describe it. */
const written = <T>(parts: fc.Arbitrary<T>, write: (parts: T) => [Action, ...string[]]) => parts.map(write);
const action = fc.oneof(
  written(fc.tuple(command, fc.boolean()), ([cmd, tty]) => [{ kind: 'cmd', cmd, tty }, `$${tty ? 'tty' : ''} ${cmd}`]),
  written(fc.tuple(command, fc.boolean(), seconds), ([cmd, tty, interruptAfter]) => [
    { kind: 'cmd', cmd, tty, interruptAfter },
    `$${tty ? 'tty' : ''}int ${interruptAfter} ${cmd}`,
  ]),
  written(seconds, (n) => [{ kind: 'sleep', seconds: n }, `~ ${n}`]),
  written(fc.array(text, { minLength: 1 }), (lines) => [
    { kind: 'file', path: 'a/b c', content: `${lines.join('\n')}\n` },
    ...['%file a/b c', ...lines, '%end'],
  ]),
  written(command, (cmd) => [{ kind: 'capture', variable: 'ID_2', cmd }, `! capture ID_2 ${cmd}`]),
  written(fc.tuple(seconds, command), ([limit, cmd]) => [{ kind: 'until', limit, cmd }, `! until ${limit} ${cmd}`]),
  written(pair, (hosts) => [{ kind: 'swarm', hosts }, `! swarm ${hosts.join(' ')}`]),
  written(fc.tuple(fc.constantFrom('powerdown', 'powerup', 'stop', 'start'), host), ([verb, target]) => [
    { kind: 'machine', action: verb, target },
    `! ${verb} ${target}`,
  ]),
  written(fc.tuple(fc.constantFrom('cut', 'mend'), pair), ([verb, between]) => [
    { kind: 'link', action: verb, between },
    `! ${verb} ${between.join(' ')}`,
  ]),
  written(pair, (between) => [{ kind: 'link', action: 'mtu', between, mtu: 1400 }, `! mtu ${between.join(' ')} 1400`]),
);

test('steps are read as they were written, with either line ending and with a byte order mark', async () => {
  const endings = fc.constantFrom('\n', '\r\n');
  await fc.assert(
    fc.property(fc.array(fc.tuple(host, action)), endings, fc.constantFrom('', '\uFEFF'), (steps, ending, mark) => {
      const lines: string[] = [];
      const expected = steps.map(([name, [step, ...own]]) => {
        const line = lines.push(`@${name}`, '', '# a comment') + 1;
        lines.push(...own);
        return { ...step, host: name, line };
      });
      expect(parseScenario(mark + lines.join(ending), 'x').steps).toEqual(expected);
    }),
    { seed: 1, numRuns: 100 },
  );
});

test('any text is either accepted or reported at one of its lines', async () => {
  const words = '$ $int ~ ! @ %file %end # nodes: timeout: capture until conv swarm cut mtu stop 1 1/1 swarm-manager X';
  const line = fc.array(fc.oneof(fc.constantFrom(...words.split(' ')), text), { maxLength: 4 });
  await fc.assert(
    fc.property(fc.array(line, { maxLength: 3 }), (lines) => {
      try {
        parseScenario(lines.map((parts) => parts.join(' ')).join('\n'), 'x');
      } catch (error) {
        expect(error).toBeInstanceOf(ScenarioError);
        expect(Number(/^x:(\d+): /.exec((error as Error).message)?.[1])).toBeLessThanOrEqual(lines.length);
      }
    }),
    { seed: 1, numRuns: 500 },
  );
});
