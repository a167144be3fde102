import { expect, test } from 'vitest';
import { enteredInStep, unrunCommand } from '../../../../src/ui/lesson/goal/unrun-command.ts';

const create = 'docker service create --name web \\\n  nginx';
const shown = [create, 'docker service inspect web', 'curl localhost', 'curl localhost/health'];

test.each([
  ['nothing was typed, as when the goal was met on the map', [], 0],
  ['only the first was run', ['docker service create --name web nginx'], 1],
  ['a command of the same kind counts', ['docker service create -d --name web nginx'], 1],
  ['another kind does not', [create, 'docker service ps web'], 1],
  ['several may share a line', ['docker service create nginx && docker service inspect web'], 2],
  ['a repeated command is not the next one', [create, 'curl localhost', 'curl localhost'], 3],
  ['those before the furthest are left alone', ['curl localhost/health'], undefined],
  ['the learner went their own way', ['docker stack deploy -c web.yml web'], undefined],
])('the command that is left: %s', (_, entered, index) => {
  expect(unrunCommand(shown, entered)).toBe(index);
});

test('a step without commands has none left', () => expect(unrunCommand([], [])).toBeUndefined());

test('only the commands of the lab’s step count', () => {
  const moment = (kind: 'step' | 'command' | 'action', text: string) => ({ kind, text, lineCount: 0, host: '' });
  const moments = [moment('command', 'ls'), moment('step', 'two'), moment('action', 'plug'), moment('command', 'id')];
  expect(enteredInStep(moments)).toEqual(['id']);
});
