import { expect, test } from 'vitest';
import { course as builtIn } from '../../../../src/course/built-in.ts';
import { Edition } from '../../../../src/ui/render/edition.ts';
import { commandsIn, commandsOf, nameOf, usedIn } from '../../../../src/ui/lesson/recall/taught-commands.ts';
import { stepDocument } from '../step-document.ts';

const course = new Edition(builtIn, 'en');
const { usages } = course;
const lessons = course.lessons.map((lesson) => ({
  id: lesson.id,
  isNumbered: !lesson.project && !lesson.primer,
  text: course.documentOf(lesson),
  taught: course.usagesOf(lesson),
}));

test('a line is read as the shell does: lists, pipes, quotes and commands within commands', () => {
  expect(commandsOf(`docker rm -f $(docker ps -q -f name=web); echo 'a; b' | docker secret create x -`)).toEqual([
    ['docker', 'rm', '-f', 'ID'],
    ['echo', 'TEXT'],
    ['docker', 'secret', 'create', 'x', '-'],
    ['docker', 'ps', '-q', '-f', 'name', 'web'],
  ]);
});

test('variables and the context of a command are no part of its name', () => {
  expect(commandsOf('TAG=1 docker --context prod stack deploy -c shop.yml shop')).toEqual([
    ['docker', 'stack', 'deploy', '-c', 'shop.yml', 'shop', '--context', 'prod'],
  ]);
});

test('a text uses a usage if one of its commands has its flags and values', () => {
  const line = 'docker service create --mode replicated-job nginx; docker service create --mode global x';
  const used = usedIn({ steps: [stepDocument('a', [{ type: 'command', line }])] }, usages);
  expect(used.map(({ usage }) => usage)).toEqual([
    'docker service create --mode global IMAGE',
    'docker service create --mode replicated-job IMAGE',
  ]);
});

test('a text also uses what it shows in a listing, and what it runs in a container', () => {
  const body = [
    { type: 'listing', text: 'docker swarm unlock-key' },
    { type: 'command', line: `docker service create postgres sh -c 'PGPASSWORD=x psql -h db -f shop.sql'` },
  ] as const;
  const offered = ['docker swarm unlock-key', 'psql -h HOST -f FILE', 'pg_dump -h HOST'].map((usage) => ({
    usage,
    means: { en: '', ko: '' },
  }));
  expect(usedIn({ steps: [stepDocument('a', [...body])] }, offered)).toEqual(offered.slice(0, 2));
});

test('every numbered lesson teaches commands, and describes those that it is the first to run', () => {
  const numbered = lessons.filter(({ isNumbered }) => isNumbered);
  for (const [i, { id, text, taught }] of numbered.entries()) {
    const earlier = numbered.slice(0, i).flatMap((each) => each.taught);
    expect(taught, id).not.toHaveLength(0);
    expect(taught, id).toEqual(usedIn(text, usages).filter((each) => !earlier.includes(each)));
  }
});

test('every docker command and long flag that the lessons run is explained', () => {
  const missing = lessons.flatMap(({ text, taught }) => {
    const explained = [...usages, ...taught].map(({ usage }) => commandsOf(usage)[0]!);
    return commandsIn(text)
      .filter(([program]) => program === 'docker')
      .flatMap((command) => {
        const same = explained.filter((words) => nameOf(words).every((word, i) => command[i] === word));
        const flags = command.filter((word) => word.startsWith('--') && !explained.flat().includes(word));
        return same.length === 0 || flags.length > 0 ? [[...command.slice(0, 3), ...flags].join(' ')] : [];
      });
  });
  expect(missing).toEqual([]);
});

test('lesson 0 describes its own commands, and no other lesson counts on them', () => {
  const primer = course.lesson('containers');
  const [text, taught] = [course.documentOf(primer), course.usagesOf(primer)];
  expect(usedIn(text, taught)).toEqual(taught);
  const verbs = commandsIn(text).flatMap(([program, verb]) => (program === 'docker' ? verb : []));
  expect(new Set(taught.map(({ usage }) => usage.split(' ')[1]))).toEqual(new Set(verbs));
  expect(usages.filter((each) => taught.includes(each))).toEqual([]);
});
