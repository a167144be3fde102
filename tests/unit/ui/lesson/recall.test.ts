import { expect, test } from 'vitest';
import { changesFirst, recalled, recallKey, stepsOf, usageOf, valuesOf } from '../../../../src/ui/lesson/recall.ts';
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

test('values are what the line adds to its usage', () => {
  const values = (line: string): string[] => valuesOf(line, usageOf(line, usages)!);
  expect(values('docker service scale web=4')).toEqual(['web=4']);
  expect(values('docker service update --image nginx:1.25 web')).toEqual(['nginx:1.25', 'web']);
  expect(values('docker swarm join --token {worker-token} 10.0.0.1:2377')).toEqual(['10.0.0.1:2377']);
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
