import { join, relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { CourseFolder, loadCourse } from '../../../src/course/index.ts';
import type { Mistake } from '../../../src/course/mistakes.ts';
import { proveEach } from '../../../src/course/prove/prove-course.ts';
import { gapsIn } from '../../../src/course/taught/gaps.ts';
import { loadVocabulary } from '../../../src/course/taught/vocabulary.ts';
import { challenge, challengeText, mistakesOf, writeCourse, type Files } from './sample.ts';

const vocabulary = await loadVocabulary();
const block = (info: string, content: string): string => `\`\`\`${info}\n${content}\n\`\`\``;
const run = (line: string): string => block('sh run', line);
const textOf = (step: string): string =>
  `---\ntitle: A lesson\ndescription: A lesson.\n---\n\n<Step id="step" title="A step">\n\n${step}\n\n</Step>\n`;
const create = 'docker service create --name web nginx';

/** A lesson of one step, which only shows something. */
const showing = (id: string, step: string): Files => ({ [`${id}/en.mdx`]: textOf(step), [`${id}/lab.yaml`]: '{}' });

/** The lesson `task`, whose one step the learner solves alone. */
const task = (solution: readonly unknown[], body = 'Your turn.', more: object = {}): Files => ({
  'task/en.mdx': textOf(`${body}\n\n<Goal>Run it.</Goal>\n<Hint>Try \`--replicas\`.</Hint>`),
  'task/lab.yaml': `steps:\n  step: ${JSON.stringify({ own: true, checks: [{ service: 'web', running: 1 }], solution, ...more })}`,
});

const outline = (lessons: string, more = ''): Files => ({
  'course.yaml': `title: Mine\nparts: [{ title: Basics, lessons: [${lessons}] }]\n${more}`,
});

/** What is untaught in a course of the lesson `scaling`, which shows something, and a task. */
async function untaught(shown: string, files: Files): Promise<string[]> {
  const course = await loadCourse(writeCourse({ ...outline('scaling, task'), ...showing('scaling', shown), ...files }));
  return gapsIn(course, vocabulary).flatMap(({ skills }) => skills);
}

describe('commands', () => {
  test('names the commands, options and programs that no earlier step has used', async () => {
    const solution = ['docker service create --name web --replicas 2 nginx', 'docker exec $(docker ps) wget web'];
    expect(await untaught(run(create), task(solution))).toEqual([
      'docker service create --replicas',
      'docker exec',
      'wget',
      'docker ps',
    ]);
  });

  test('takes aliases, short flags and the same option of a sibling command for one', async () => {
    const shown = run(
      'docker container list -a\ndocker service create -p 80:80 --replicas 2 x\ndocker service update x',
    );
    const solution = [
      'docker ps --all',
      'docker service create --publish=80:80 x',
      'docker service update --replicas 3 x',
    ];
    expect(await untaught(shown, task(solution))).toEqual([]);
  });

  test("tells apart a letter's meanings", async () => {
    const shown = run('docker service logs -f web\ndocker service inspect web\ndocker stack deploy -c a.yml a');
    const solution = ['docker service inspect -f x web', 'docker -c prod stack deploy --compose-file a.yml a'];
    expect(await untaught(shown, task(solution))).toEqual(['docker service inspect --format', 'docker --context']);
  });

  test("doesn't ask for the shell, everyday programs, or options that only save time", async () => {
    const solution = [
      'cd /root; for i in 1 2; do sleep 1; done; ./deploy.sh',
      'docker service create -dq --name web x',
    ];
    expect(await untaught(run(create), task(solution))).toEqual([]);
  });
});

describe('what teaches', () => {
  const goal = '<Goal>Look.</Goal>';
  test.each([
    ['a listing', block('sh', create), []],
    ['a blank', block('sh run blanks', 'docker service [[create|run]] nginx'), []],
    ['a callout', `<Note>\n\n${run(create)}\n\n</Note>`, []],
    ['the explanation', `Look.\n\n<Afterwards>\n\n${run(create)}\n\n</Afterwards>`, []],
    ['a mention', `Use \`${create}\`.`, ['docker service create']],
    ['a folded note', `<details>\n<summary>More</summary>\n\n${run(create)}\n\n</details>`, ['docker service create']],
    ['a folded solution', `<Solution>\n\n${run(create)}\n\n</Solution>`, ['docker service create']],
  ])('%s', async (_, shown, expected) => {
    expect(await untaught(shown, task(['docker service create nginx']))).toEqual(expected);
  });

  test('a hint, a primer, an optional part and a later lesson do not', async () => {
    const hinted = {
      'scaling/lab.yaml': 'steps: { step: { checks: [{ service: web, running: 1 }], solution: [ls] } }',
    };
    const files = task(['docker service create nginx']);
    for (const [shown, more] of [
      [`${goal}\n\n<Hint>\n\n${run(create)}\n\n</Hint>`, hinted],
      [run(create), { 'scaling/lab.yaml': 'primer: true' }],
      [
        run(create),
        {
          'course.yaml':
            'title: Mine\nparts: [{ title: A, optional: true, lessons: [scaling] }, { title: B, lessons: [task] }]',
        },
      ],
      [run(create), outline('task, scaling')],
    ] as const)
      expect(await untaught(shown, { ...files, ...more })).toEqual(['docker service create']);
  });

  test.each([
    ['Use `-p`.', ['docker node update', 'docker node update --role']],
    ['`docker service create --help` has the option.', ['docker node update', 'docker node update --role']],
    ['Use `node update`, and `--help` for the options.', []],
    ['See `docker node --help`, and use `--publish`.', ['docker node update --role']],
  ])('the step itself: %s', async (body, expected) => {
    const solution = ['docker service create --publish 80:80 nginx', 'docker node update --role worker x'];
    expect(await untaught(run(create), task(solution, body))).toEqual(expected);
  });

  test('one taught way is enough, and otherwise the nearest is named', async () => {
    const files = task(['docker node update --role worker x']);
    const tests = (line: string): Files => ({ 'task/tests.yaml': `step: { alternatives: [[${line}]] }` });
    expect(await untaught(run(create), { ...files, ...tests(create) })).toEqual([]);
    expect(await untaught(run(create), { ...files, ...tests('docker node demote x') })).toEqual(['docker node demote']);
  });
});

describe('stack keys', () => {
  const stack =
    'services:\n  web:\n    image: nginx\n    environment: { A: b }\n    healthcheck: { test: wget localhost, start_period: 5s }\nvolumes:\n  data:\n';
  const write = { file: '/root/stack.yml', content: stack };

  test("come from the schema, so that the author's own names aren't keys", async () => {
    expect(await untaught(block('yaml', 'services:\n  db:\n    image: postgres'), task([write]))).toEqual([
      'environment:',
      'healthcheck:',
      'healthcheck.test:',
      'healthcheck.start_period:',
      'volumes: (top level)',
      'wget',
    ]);
  });

  test('are taught by parts of a file, and needed by a here-document', async () => {
    const shown = [
      'db:\n  image: x\n  environment: [B=c]',
      'healthcheck:\n  test: [CMD, wget, x]',
      'volumes:\n  - a:/a',
    ];
    const solution = [`cat > stack.yml <<EOF\n${stack}EOF`];
    expect(await untaught(shown.map((each) => block('yaml', each)).join('\n\n'), task(solution))).toEqual([
      'healthcheck.start_period:',
      'volumes: (top level)',
    ]);
  });

  test('are needed by a file that printf writes', async () => {
    const solution = [String.raw`printf 'services:\n  web:\n    user: app\n' > stack.yml`];
    expect(await untaught(block('yaml', 'services: {}'), task(solution))).toEqual(['user:']);
  });

  test('are given by the file that the learner starts from', async () => {
    const setup = [{ ...write, content: stack.replace(', start_period: 5s', '') }];
    expect(await untaught('Hello.', task([write], 'Go on.', { setup }))).toEqual(['healthcheck.start_period:']);
  });
});

test('every fault of a step needs a taught way', async () => {
  const faults = {
    gone: { setup: ['sleep 1'], solution: [create] },
    zero: { setup: ['sleep 2'], solution: ['docker service scale web=1'] },
  };
  const body = Object.keys(faults).map((id) => `<Fault id="${id}">\n<Why>It broke.</Why>\n</Fault>`);
  const files = task([], body.join('\n\n'), { faults, solution: undefined });
  const course = await loadCourse(
    writeCourse({ ...outline('scaling, task'), ...showing('scaling', run(create)), ...files }),
  );
  expect(gapsIn(course, vocabulary)).toEqual([
    { id: 'task', step: 'step', fault: 'zero', skills: ['docker service scale'] },
  ]);
});

test('a challenge can rely on the lessons up to the one that offers it, and on its own report', async () => {
  const files = { ...outline('scaling, later'), ...showing('later', run('docker service scale a=1')), ...challenge() };
  expect(await untaught(run(create), files)).toEqual(['docker service scale']);
  expect(await untaught(run('docker service scale a=1'), files)).toEqual([]);
  const report = challengeText.replace('the shop.', 'the shop since `docker service scale shop=0`.');
  expect(await untaught(run(create), { ...files, 'challenges/gone/en.mdx': report })).toEqual([]);
});

describe('the core route', () => {
  const files = { ...showing('scaling', run(create)), ...showing('other', 'Hello.'), ...task([create]) };

  test('is checked on its own', async () => {
    const gaps = async (core: string) =>
      gapsIn(await loadCourse(writeCourse({ ...files, ...outline('scaling, other, task', core) })), vocabulary);
    expect(await gaps('core: [scaling, task]')).toEqual([]);
    expect(await gaps('core: [other, task]')).toMatchObject([{ id: 'task', step: 'step', isOnlyOnCore: true }]);
  });

  test.each([
    ['[scaling, tasks]', 'course.yaml:3: No part lists "tasks". Did you mean "task"?'],
    ['[task, scaling]', 'course.yaml:3: List the lessons once each, in the order of the course.'],
  ])('refuses %s', async (core, mistake) => {
    expect(await mistakesOf({ ...files, ...outline('scaling, other, task', `core: ${core}`) })).toEqual([mistake]);
  });
});

describe('prove', { tags: 'slow' }, () => {
  const files = { ...outline('scaling, task'), ...task([create]) };
  const message =
    'task/lab.yaml:2: No earlier step teaches `docker service create --name`, which this step needs. Use it in a command or listing before, or name it in this step.';

  async function findings(shown: string, isBuiltIn: boolean): Promise<{ mistakes: string[]; warnings: string[] }> {
    const { root } = writeCourse({ ...files, ...showing('scaling', shown) });
    const only = join(root, 'task');
    const course = await loadCourse(new CourseFolder(root, { isBuiltIn, only }));
    const lines = (all: readonly Mistake[]): string[] =>
      all.map((each) => `${relative(root, each.file)}:${each.line}: ${each.message}`);
    for await (const { mistakes, warnings } of proveEach(course, root, { only }))
      return { mistakes: lines(mistakes), warnings: lines(warnings) };
    throw new Error('Nothing was proved.');
  }

  test("fails our course, and warns in another author's", async () => {
    const shown = run('docker service create nginx');
    expect(await findings(shown, true)).toEqual({ mistakes: [message], warnings: [] });
    expect(await findings(shown, false)).toEqual({ mistakes: [], warnings: [message] });
  });

  test('reads the earlier lessons when it proves only one', async () => {
    expect(await findings(run(create), true)).toEqual({ mistakes: [], warnings: [] });
  });

  test('counts the lessons that a course includes from ours', async () => {
    const { course: ours } = await import('../../../src/course/built-in.ts');
    const folder = writeCourse({ ...files, ...outline('swarmbox/services-and-tasks, task') }, {});
    expect(gapsIn(await loadCourse(folder, ours), vocabulary)).toEqual([]);
  });
});
