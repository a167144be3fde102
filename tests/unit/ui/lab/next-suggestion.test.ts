import { expect, test } from 'vitest';
import { nextSuggestion, spentSuggestions } from '../../../../src/ui/lab/terminal/next-suggestion.ts';

const [list, deploy, logs] = ['docker node ls', 'docker stack deploy -c shop.yml shop', 'docker service logs -f web'];
const shown = [list, deploy, deploy, logs, 'curl localhost'].map((line) => ({
  line,
  host: 'manager',
  fails: line === deploy,
}));
const ran = (text: string, exit?: number, host = 'manager') => ({ text, exit, host });

test.each([
  ['a success moves on', [ran(list, 0)], 1],
  ['a typo does not', [ran('docker node ls --al', 125)], 0],
  ['nor does a failure on the wrong host', [ran(list, 1, 'worker')], 0],
  ['nor a command that is still running, or was cancelled', [ran(list)], 0],
  ['a second try does', [ran(list, 1, 'worker'), ran(list, 0)], 1],
  ['so does a failure that the lesson intends', [ran(list, 0), ran(deploy, 1)], 2],
  ['but not with a typo', [ran(list, 0), ran('docker stack deploy -c shpo.yml shop', 1)], 1],
  ['or on the wrong host', [ran(list, 0), ran(deploy, 1, 'worker')], 1],
  ['or when it fails again after the repair', [ran(deploy, 1), ran(deploy, 1)], 2],
  ['a command that runs until it is stopped counts once it runs', [ran(logs)], 4],
  ['and after Ctrl-C', [ran(logs, 130)], 4],
  ['but not if it fails', [ran(logs, 1)], 0],
])('the next suggestion: %s', (_, entered, index) => {
  expect(nextSuggestion(shown, entered)).toBe(index);
});

const [run, tasks, wholeTasks] = [
  'docker run -d --name web -p 8080:80 nginx',
  'docker service ps typo',
  'docker service ps --no-trunc typo',
];

test.each([
  ['a flag is missing', [wholeTasks, list], tasks, 0],
  ['a port is missing', [run, list], 'docker run -d --name web nginx', 0],
  ['the ports are swapped', [run, list], 'docker run -d --name web -p 80:8080 nginx', 0],
  ['the service is another one', [tasks, list], 'docker service ps web', 0],
  ['only the spelling differs', [run, list], 'docker container run --publish=8080:80 --name web -d nginx:latest', 1],
  ['a flag is added', [tasks, list], wholeTasks, 1],
  ['a later suggestion has the added flag', [tasks, wholeTasks, list], 'docker service ps typo --no-trunc', 2],
  ['two are typed on one line', [run, tasks, list], `${run}; ${tasks}`, 2],
])('a command counts only if it means the same as a suggestion: %s', (_, lines, typed, index) => {
  const suggestions = lines.map((line) => ({ line, host: 'manager', fails: false }));
  expect(nextSuggestion(suggestions, [ran(typed, 0)])).toBe(index);
});

const [join, scale] = ['docker swarm join --token T 10.0.0.1', 'docker service scale web=3'];
const offered = [
  [scale, 'manager'],
  [list, 'manager'],
  [scale, 'manager'],
  [join, 'worker1'],
  [join, 'worker2'],
].map(([line, host]) => ({ line: line!, host, fails: false }));

test.each([
  ['a change that has been made', [ran(scale, 0)], [0]],
  ['as often as it has been made', [ran(scale, 0), ran(scale, 0, 'manager2')], [0, 2]],
  ['only on the host where it has been made', [ran(join, 0, 'worker2')], [4]],
  ['not one that has failed', [ran(scale, 1)], []],
  ['nor a command that looks, which is worth repeating', [ran(list, 0)], []],
])('no longer suggested: %s', (_, entered, indexes) => {
  expect([...spentSuggestions(offered, entered)]).toEqual(indexes);
});
