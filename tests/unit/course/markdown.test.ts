import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readLessonFolder } from '../../../src/course/read/lesson-folder.ts';
import { MemoryFolder } from '../../../src/course/files/memory-folder.ts';
import { CourseError } from '../../../src/course/mistakes.ts';
import { allNodes, commandsOfStep, type DocumentNode } from '../../../src/lessons/model/document.ts';
import { startOf } from '../../../src/lessons/model/starts.ts';
import { mistakesOf } from './sample.ts';

function read(text: string, more: Record<string, string> = {}) {
  const folder = new MemoryFolder('my-notes', Object.entries({ 'en.md': text, ...more }));
  const { data, documents, warnings } = readLessonFolder(folder, { number: 1 });
  return { ...data, warnings, documents, body: documents.en.steps[0]!.body };
}

const sh = (text: string): string => `\`\`\`sh\n${text}\n\`\`\`\n\n`;
const wordsOf = (nodes: readonly DocumentNode[]): string =>
  nodes.map((node) => (typeof node === 'string' ? node : 'children' in node ? wordsOf(node.children) : '')).join('');
const commandsOf = (text: string): string[] =>
  read(text)
    .documents.en.steps.flatMap(commandsOfStep)
    .map(({ host = '', line }) => `${host}$ ${line}`);

describe('headings', () => {
  test('become the title and the steps', () => {
    const lesson = read('# Scaling\n\nWhy.\n\n## 1. Create `web`\n\nA\n\n### Details\n\nB\n\n## Grow it {#more}\n\nC');
    expect(lesson.title.en).toBe('Scaling');
    expect(lesson.steps.map(({ id, title, checks }) => [id, title.en, checks])).toEqual([
      ['create-web', 'Create web', []],
      ['more', 'Grow it', []],
    ]);
    expect(wordsOf(lesson.documents.en.introduction)).toBe('Why.');
    expect(wordsOf(lesson.body)).toBe('ADetailsB');
  });

  test.each([
    ['no heading', 'Text', 'My notes', ['my-notes']],
    ['front matter of a generator', '---\ntitle: T\nweight: 3\n---\n# A\nx\n# B\nx', 'T', ['a', 'b']],
    ['front matter in TOML', '+++\ntitle = "T"\n+++\n## A\nx', 'T', ['a']],
    ['the same heading twice', '# T\n## A\nx\n## A\nx', 'T', ['a', 'a-2']],
    ['Korean headings', '# 제목\n## 서비스 생성\nx\n## Docker 확인\nx', '제목', ['step-1', 'step-2']],
    ['one section with several below it', '# T\n## All\n### A\nx\n### B\nx', 'T', ['a', 'b']],
    ['a command before the first heading', `# T\n${sh('docker node ls')}## A\nx`, 'T', ['t', 'a']],
  ])('with %s', (_, text, title, ids) => {
    const lesson = read(text);
    expect([lesson.title.en, lesson.steps.map(({ id }) => id)]).toEqual([title, ids]);
  });

  test.each([
    ['Task 2: Scale it', 'task-2-scale-it', 'Scale it'],
    ['Exercise 1.2 – Scale it', 'exercise-1-2-scale-it', 'Scale it'],
    ['Part #3. Scale it', 'part-3-scale-it', 'Scale it'],
    ['Step 2 Scale it', 'scale-it', 'Scale it'],
    ['실습 2: 늘리기', 'step-1', '늘리기'],
    ['Task 2 has failed', 'task-2-has-failed', 'Task 2 has failed'],
    ['Port 80: the front door', 'port-80-the-front-door', 'Port 80: the front door'],
  ])('lose a number that only counts them: %s', (heading, id, title) => {
    expect(read(`## ${heading}\nx`).steps).toMatchObject([{ id, title: { en: title } }]);
  });

  test('of a translation get the IDs of the English text', () => {
    const { steps } = read('# T\n## A\nx\n## B\nx', { 'ko.md': '# 제목\n## 하나\nx\n## 둘\nx' });
    expect(steps.map(({ id, title }) => `${id} ${title.ko}`)).toEqual(['a 하나', 'b 둘']);
    expect(() => read('# T\n## A\nx\n## B\nx', { 'ko.md': '# 제목\n## 하나\nx' })).toThrow(
      /ko\.md:1: .*1 step.*en\.md has 2/,
    );
  });
});

describe('code blocks', () => {
  test('become commands, between their comments and samples', () => {
    expect(read(sh('# List them\n$ docker node ls\nID   HOSTNAME\n$ docker service create \\\n  nginx')).body).toEqual([
      { type: 'element', tag: 'p', children: ['List them'] },
      { type: 'command', line: 'docker node ls' },
      { type: 'listing', text: 'ID   HOSTNAME' },
      { type: 'command', line: 'docker service create nginx' },
    ]);
  });

  test("run on the page's hosts, with the lab's tokens and addresses", () => {
    const text = [
      sh('docker swarm init --advertise-addr <MANAGER-IP>'),
      sh('ssh worker2'),
      sh('docker swarm join --token SWMTKN-1-abc 10.0.0.1:2377'),
      sh('docker node ls'),
      sh('docker service ps <SERVICE>'),
      `<!-- swarmbox skip -->\n${sh('reboot')}`,
    ].join('');
    expect(startOf(read(text).start)).toMatchObject({ hosts: [{ name: 'manager1' }, { name: 'worker2' }, {}] });
    expect(startOf(read(text).start).swarm).toBeUndefined();
    expect(commandsOf(text)).toEqual([
      '$ docker swarm init --advertise-addr 10.0.0.1',
      'worker2$ docker swarm join --token {worker-token} 10.0.0.1:2377',
      '$ docker node ls',
    ]);
  });

  test('have the usual swarm if the page takes one for granted', () => {
    expect(startOf(read(sh('docker node ls')).start).swarm).toEqual([
      'swarm-manager',
      'swarm-worker1',
      'swarm-worker2',
    ]);
  });

  test('gain the joins that the page leaves to its prose', () => {
    expect(commandsOf(sh('docker swarm init') + sh('docker node promote worker2'))).toEqual([
      '$ docker swarm init',
      'worker2$ docker swarm join --token {worker-token} 192.168.99.100:2377',
      '$ docker node promote worker2',
    ]);
  });

  test("can't run with a name that Docker made up for the author", () => {
    expect(commandsOf(sh('docker service create nginx\ndocker service rm dreamy_jemison'))).toHaveLength(1);
  });

  test("can't have a misspelled option", () => {
    expect(() => read(`<!-- swarmbox skp -->\n${sh('ls')}`)).toThrow(/en\.md:2: .*Did you mean "skip"/);
  });

  test('write the files that they show', () => {
    expect(commandsOf('```yaml title="stack.yml"\nservices: {}\n```')).toEqual([
      "$ cat > stack.yml <<'END_OF_FILE'\nservices: {}\nEND_OF_FILE",
    ]);
  });

  test('are the solution, except for those that never end, and keep the directory and the variables', () => {
    const { steps } = read(`## A\n${sh('mkdir app\ncd app\nN=2\nwatch docker ps')}## B\n${sh('echo $N > n')}`);
    expect(steps[0]!.solution).toHaveLength(3);
    expect(steps[1]!.solution).toEqual([{ line: 'echo $N > n', prelude: 'cd app\nN=2' }]);
    expect(steps[1]!.setup).toMatchObject([{ path: '/root/.bashrc', content: 'cd app\nN=2\n' }]);
  });

  test("log in with the lab's password, and leave out what the page says not to run", () => {
    const text = `${sh('docker login corp.example -u ci')}Do **not** run this:\n\n${sh('docker stack rm shop')}`;
    expect(read(text, { 'lab.yaml': 'logins: { corp.example: "ci:se:cret" }' }).steps[0]!.solution).toEqual([
      "docker login corp.example -u 'ci' -p 'se:cret'",
    ]);
  });
});

describe('prose', () => {
  test('keeps braces and placeholders as text, and drops HTML that only lays it out', () => {
    const { body } = read(
      '<div align="center">\nUse {a} <SERVICE-ID><br><kbd>Tab</kbd>\n</div>\n\n<script>\nx\n\ny\n</script>',
    );
    expect(wordsOf(body).trim()).toBe('Use {a} <SERVICE-ID>Tab');
    expect(allNodes(body).map((node) => 'tag' in node && node.tag)).toEqual(['p', 'br', 'kbd']);
  });

  test('leaves out what only instructs a site generator', () => {
    expect(wordsOf(read('## A\n[[toc]]\n\n### B {#b}\n\n{{< button url="x" >}}\n\nC\n{: .note}').body)).toBe('BC');
  });

  test("shows a picture that isn't in the folder as a link or its description, and says so", () => {
    const { body, warnings } = read('![Map](https://example.com/a.png) ![Tasks](../b.png)');
    expect(body).toMatchObject([{ children: [{ tag: 'a', children: ['Map'] }, ' ', 'Tasks'] }]);
    expect(warnings.map(({ message }) => message)).toEqual([
      expect.stringContaining('a.png'),
      expect.stringContaining('b.png'),
    ]);
  });

  test("keeps the labels of Docusaurus's tabs, but not its imports", () => {
    const tabs = '<Tabs>\n<TabItem value="a" label="Linux">\n\nA\n\n</TabItem>\n</Tabs>';
    expect(wordsOf(read(`import Tabs from '@theme/Tabs';\n\n${tabs}`).body)).toBe('LinuxA');
  });

  test('warns about a block that has no button because of its sentence', () => {
    expect(read(`Don't run this:\n\n${sh('docker swarm init')}`).warnings).toMatchObject([{ line: 3 }]);
  });

  test('has Korean emphasis before a particle, and no table of contents', () => {
    const { steps, body } = read(
      '## 목차\n- [가](#1-가)\n- [나](#2-나)\n## 1. 가\n**노드(node)**에서 [다음](#2-나)\n## 2. 나\nx',
    );
    expect(steps.map(({ title }) => title.en)).toEqual(['가', '나']);
    expect(body).toMatchObject([{ children: [{ tag: 'strong' }, '에서 ', { attributes: { href: '#step-2' } }] }]);
  });

  test('links to a heading lead to its step, and footnotes stay', () => {
    const { body } = read('## A\n[on](#2-scale-it)[^1]\n\n## 2. Scale it\nx\n\n[^1]: Note');
    expect(allNodes(body).find((node) => 'attributes' in node)).toMatchObject({ attributes: { href: '#scale-it' } });
    expect(wordsOf(body)).toContain('Note');
  });
});

describe('a check that is added later', () => {
  const text = `## Create\n${sh('docker service create --name web nginx')}## Look\n${sh('docker service ls')}`;
  const lab = 'steps:\n  create:\n    checks: [{ service: web, running: 1 }]\n';

  test('has the heading as its goal, or else a <Goal>', () => {
    expect(read(text, { 'lab.yaml': lab }).steps).toMatchObject([
      { goal: { en: 'Create' }, checks: [{ kind: 'service.running', args: ['web', ['=', 1], {}] }] },
      { checks: [] },
    ]);
    const withGoal = text.replace('## Look', '<Goal>Run `web`.</Goal>\n<Hint>\nLook up.\n</Hint>\n\n## Look');
    expect(read(withGoal, { 'lab.yaml': lab }).steps[0]).toMatchObject({
      goal: { en: 'Run `web`.' },
      hint: { en: 'Look up.' },
    });
  });

  test('must name a heading', () => {
    expect(() => read(text, { 'lab.yaml': lab.replace('create', 'craete') })).toThrow(
      /lab\.yaml:2: No heading has the ID "craete".*\n {2}create: Create\n/,
    );
  });
});

test("a course's other Markdown files aren't lessons, and a language has only one text", async () => {
  expect(await mistakesOf({ 'notes/faq.md': '<Goal>', 'notes/qa.md': '', 'scaling/README.md': '' })).toEqual([]);
  expect(await mistakesOf({ 'scaling/en.md': 'A' })).toEqual([expect.stringMatching(/en\.md:1: .*en\.mdx/)]);
});

test.each([
  ['README.ko.md', 'rename it to ko.md'],
  ['README_KR.md', 'rename it to ko.md'],
  ['index-pt_BR.mdx', 'rename it to pt-BR.mdx'],
  ['scaling.de.md', 'rename it to de.md'],
  ['ko.markdown', 'rename it to ko.md'],
  ['KO.md', 'rename it to ko.md'],
  ['Korean.md', 'rename it to ko.md'],
  ['ko/README.md', 'rename it to ko.md'],
  ['README.en.md', 'move its content into en.md'],
  ['lesson.md', 'name it after its language'],
])("%s gets a warning, because it isn't read", (file, fix) => {
  expect(read('A', { [file]: 'B' }).warnings).toEqual([{ file, line: 1, message: expect.stringContaining(fix) }]);
});

test.each(['README.md', 'how-to.md', 'notes.old.md', '._ko.md', 'files/README.ko.md'])('%s gets no warning', (file) => {
  expect(read('A', { [file]: 'B' }).warnings).toEqual([]);
});

test('any mixture of Markdown is a lesson or has mistakes with lines, however it was saved', async () => {
  const lines = fc.constantFrom(
    ...['# A', '## B', '', '```sh', '```', '$ docker ps', 'ssh worker1', 'exit', '    ls', ':::tip', ':::', '!!! note'],
    ...['<details>', '</details>', '<summary>', '</summary>', '<b>', '</b>', '<!--', '-->', '> [!NOTE]', '- x', '[^1]'],
    ...['<Goal>', '</Goal>', '<a href="x">', '</a>', '<img src="a.png">', '| a |', '| - |', 'cat <<EOF', '{x}'],
  );
  const outcome = (text: string): unknown => {
    try {
      return read(text);
    } catch (error) {
      if (!(error instanceof CourseError)) throw error;
      return error.message;
    }
  };
  await fc.assert(
    fc.property(fc.array(lines, { maxLength: 14 }), (text) => {
      expect(outcome(`\ufeff${text.join('\r\n')}`)).toEqual(outcome(text.join('\n')));
    }),
  );
});

test.each([
  ['a\n'.repeat(5001), /more than 5000 lines/],
  [`${'>'.repeat(20_000)} a`, /Line 1 is inside 30 or more/],
  ['## a\nx\n'.repeat(61), /61 steps/],
])('a page beyond a limit is refused (%#)', (text, message) => {
  expect(() => read(text)).toThrow(message);
});

describe('a translation', () => {
  const file = (line: string): string => `\`\`\`yaml title=a.yml\nname: a\n${line}\n\`\`\`\n`;

  test('may translate the comments in a file', () => {
    expect(read(file('b: 4 # four'), { 'ko.md': file('b: 4 # 네 개') }).steps).toHaveLength(1);
  });

  test.each([
    [file('b: 4'), file('b: 5'), 'en.md:1 has `b: 4`, but ko.md:1 has `b: 5`'],
    [
      `**Never** do this:\n\n${sh('reboot; id')}${sh('ls')}`,
      sh('ls\nid'),
      'en.md has no button there, but ko.md:3 has `id`',
    ],
  ])('is told which command differs (%#)', (en, ko, message) => {
    expect(() => read(en, { 'ko.md': ko })).toThrow(message);
  });
});

test('a login gets a warning unless the text has its password', () => {
  const [login, lab] = [sh('docker login r.example'), { 'lab.yaml': 'logins: { r.example: "ci:hunter2" }' }];
  expect(read(login, lab).warnings).toMatchObject([{ line: 2 }]);
  expect(read(`Use ci and hunter2.\n\n${login}`, lab).warnings).toEqual([]);
});
