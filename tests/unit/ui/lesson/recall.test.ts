import { expect, test } from 'vitest';
import { changesFirst, recalled, recallKey, stepsOf, usageOf } from '../../../../src/ui/lesson/recall/recall.ts';
import { recallPrompt } from '../../../../src/ui/lesson/recall/recall-prompt.ts';
import { course as builtIn } from '../../../../src/course/built-in.ts';
import { Edition } from '../../../../src/ui/render/edition.ts';
import { stepDocument } from '../step-document.ts';

const { usages } = new Edition(builtIn, 'en');
const meaning = (line: string): string | undefined => usageOf(line, usages)?.means.en;

test('a line is described by the usage with its flags', () => {
  expect(meaning('docker service ls')).toBe('List the services');
  expect(meaning('docker service ps --no-trunc web')).toBe("List a service's tasks with their full error messages");
  expect(meaning('docker service update --image nginx:1.25 web')).toBe("Change a service's image");
});

test('a line with arguments that its usage lacks has no description', () => {
  expect(meaning('docker service update --image nginx:1.25 --force web')).toBeUndefined();
  expect(meaning('docker stack deploy -c front.yml -c secure.yml front')).toBeUndefined();
  expect(meaning('docker service ls && docker node ls')).toBeUndefined();
  expect(meaning('docker kill $(docker ps -q)')).toBeUndefined();
});

test('a look back begins with commands that change something', () => {
  const named = (...lines: string[]) => lines.map((line) => usages.find(({ usage }) => usage === line)!);
  const [list, scale, image] = named(
    'docker service ls',
    'docker service scale SERVICE=N',
    'docker service update --image IMAGE SERVICE',
  );
  expect(changesFirst([list!, scale!, image!])).toEqual([scale, image, list]);
});

test.each([
  ['docker service ls', 'List the services'],
  ['docker service update --image nginx:1.25 web', 'Update `web` to `nginx:1.25`.'],
  ['docker service update web --image=nginx', 'Update `web` to `nginx`.'],
  ['docker service scale web=4', 'Scale `web` to `4`.'],
  ['docker node update --label-add disk=ssd one', 'Add the label `disk=ssd` to `one`.'],
  ['docker service ps api pool', 'List the tasks of a service and the nodes they run on. Use `api` and `pool`.'],
  ['docker service rm api', 'Remove a service. Use `api` as the service.'],
  ['docker swarm join --token {worker-token} 10.0.0.1:2377', 'Join this host to the swarm at `10.0.0.1:2377`.'],
  ['docker service rm api pool', 'Remove a service. Use `api` and `pool`.'],
])('a command is asked for in sentences: %s', (line, prompt) => {
  expect(recallPrompt(line, usageOf(line, usages)!, 'en')).toBe(prompt);
});

test('the Korean request has the particle that fits its value', () => {
  const line = 'docker service update --image nginx:1.11 myweb3';
  expect(recallPrompt(line, usageOf(line, usages)!, 'ko')).toBe('`myweb3`의 이미지를 `nginx:1.11`로 바꾸세요.');
});

test('the third step that uses a command asks for it', () => {
  const step = (id: string, ...lines: string[]) =>
    stepDocument(
      id,
      lines.map((line) => ({ type: 'command', line })),
    );
  const list = 'docker service ls';
  const steps = [
    ...stepsOf('one', { steps: [step('a', list, list), step('b', 'docker node ls')] }),
    ...stepsOf('two', { steps: [step('a', list), step('b', list, 'docker node ls')] }),
  ];
  expect([...recalled(steps, usages).keys()]).toEqual([recallKey({ lesson: 'two', step: 'b' }, list)]);
});
