import { expect, test } from 'vitest';
import { commandsIn, unfinishedLine } from '../../../../src/ui/lab/terminal/commands.ts';

const prompt = 'root@swarm-manager:~#';

test('each command has the output up to the next prompt', () => {
  expect(commandsIn([`${prompt} echo a`, 'a', `${prompt} cd /srv`, 'root@swarm-manager:/srv#'])).toEqual([
    { command: 'echo a', output: 'a' },
    { command: 'cd /srv', output: '' },
  ]);
});

test('output without a newline at its end stands before the next prompt', () => {
  expect(commandsIn([`${prompt} printf 'a\\nb'`, 'a', `b${prompt} printf c`, `c${prompt}`])).toEqual([
    { command: "printf 'a\\nb'", output: 'a\nb' },
    { command: 'printf c', output: 'c' },
  ]);
});

test('a command that still runs, or a line that is being typed, is left for later', () => {
  expect(commandsIn([`${prompt} sleep 9`, ''])).toBeUndefined();
  expect(commandsIn([`${prompt} echo a`, 'a', `${prompt} ech`])).toBeUndefined();
});

test('prompts of other users are prompts too', () => {
  expect(
    commandsIn([`${prompt} su ann`, 'ann@swarm-manager:/root$ id', 'uid=1000(ann)', 'ann@swarm-manager:/root$']),
  ).toEqual([
    { command: 'su ann', output: '' },
    { command: 'id', output: 'uid=1000(ann)' },
  ]);
});

test('what a shell has read is found while it waits for more', () => {
  expect(unfinishedLine([`${prompt} docker run --name "web nginx`, '>'])).toBe('docker run --name "web nginx');
  expect(unfinishedLine([`${prompt} echo "it's`, "> Ann's", '> '])).toBe(`echo "it's\nAnn's`);
  expect(unfinishedLine([`${prompt} echo a \\`, '> b'])).toBeUndefined();
  expect(unfinishedLine([`${prompt} echo "a" '`, '> b', `> '`, prompt])).toBeUndefined();
});
