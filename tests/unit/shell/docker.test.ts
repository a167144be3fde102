import { expect, test } from 'vitest';
import { dockerCommands } from '../../../scripts/generate/docker-commands.ts';
import { shortcuts } from '../../../src/emulator/docker/shortcuts.ts';
import { parseDocker } from '../../../src/shell/docker.ts';

const commands = await dockerCommands();
const parse = (line: string) => parseDocker(line.trim().split(' '));

test('every flag of the emulated client takes a value, or none, as it does there', () => {
  const wrong = commands.flatMap(({ group, name, flags }) =>
    flags.flatMap(({ name: long, short, type }) =>
      [`--${long}`, ...(short ? [`-${short}`] : [])].flatMap((flag) => {
        const value = parse(`${group} ${name} ${flag} next last`).value(flag);
        return value === (type === 'bool' ? 'true' : 'next') ? [] : `${group} ${name} ${flag}`;
      }),
    ),
  );
  expect(wrong).toEqual([]);
});

test('the aliases of a command have one name, which no other command has', () => {
  const names = commands.map(({ group, name, spec }) => {
    const short = [...shortcuts].flatMap(([word, full]) => (full.join() === `${group},${name}` ? word : []));
    const spellings = [...[name, ...(spec.aliases ?? [])].map((each) => `${group} ${each}`), ...short];
    return [...new Set(spellings.map((each) => parse(each).name))];
  });
  expect(names.filter((each) => each.length > 1)).toEqual([['buildx bake', 'buildx f']]);
  expect(names.flat().filter((name, i, all) => all.indexOf(name) < i)).toEqual(['build']);
});

test.each([
  ['-H tcp://a -l debug --tls service ps web -q', 'service ps', ['web'], []],
  ['compose -f a.yml -p shop up -d web', 'compose up', ['web'], []],
  ['run -dp80:80 -e=A --rm=true nginx -g --name x', 'run', ['nginx'], ['-g', '--name', 'x']],
  ['exec -- web ls', 'exec', ['web'], ['ls']],
  ['secret create key -', 'secret create', ['key', '-'], []],
  ['service update --env-add', 'service update', [], []],
  ['service', 'service', [], []],
  ['--version', '', [], []],
])('docker %s', (line, name, operands, process) => expect(parse(line)).toMatchObject({ name, operands, process }));

test('a flag has its last value, under any of its names', () => {
  const { value, has } = parse('run -dp80:80 --publish=81:80 --detach=false -it nginx --rm');
  expect([value('-p'), value('-p', '--publish')]).toEqual(['80:80', '81:80']);
  expect([has('-d', '--detach'), has('-t'), has('--rm')]).toEqual([false, true, false]);
});
