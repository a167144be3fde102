import { expect, test } from 'vitest';
import { commandsIn, openQuote } from '../../../../src/ui/lab/terminal/commands.ts';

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

test('a quote that is still open is found, where the shell waits for its end', () => {
  expect(openQuote([`${prompt} docker run --name "web nginx`, '>'])).toBe('"');
  expect(openQuote([`${prompt} echo "it's`, "> Ann's", '> '])).toBe('"');
  expect(openQuote([`${prompt} echo a \\`, '> '])).toBeUndefined();
  expect(openQuote([`${prompt} echo "a" '`, '> b', `> '`, prompt])).toBeUndefined();
});
