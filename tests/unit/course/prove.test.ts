// @module-tag slow
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { DiskFolder } from '../../../src/course/files/disk-folder.ts';
import { CourseFolder, loadCourse } from '../../../src/course/index.ts';
import { proveLesson } from '../../../src/course/prove/prove-lesson.ts';
import { lab, mistakesOf, text, writeCourse, type Files } from './sample.ts';

async function prove(changes: Files): Promise<string[]> {
  const folder = writeCourse(changes);
  const warnings = await proveLesson(
    (await loadCourse(folder)).lessons[0]!,
    new DiskFolder(join(folder.root, 'scaling')),
  );
  return warnings.map(({ line, message }) => `${line}: ${message}`);
}

test('a lesson whose commands solve its steps passes', async () => {
  await expect(prove({})).resolves.toEqual([]);
});

test('a step that is solved on arrival fails', async () => {
  const setup = 'setup:\n  - docker service create -d --name web --replicas 2 nginx\n';
  await expect(prove({ 'scaling/lab.yaml': lab + setup })).rejects.toThrow(
    /lab\.yaml:4: step "create", checks: all hold before/,
  );
});

test('a step that its commands leave unsolved fails, with their error', async () => {
  await expect(prove({ 'scaling/en.mdx': text.replace('--replicas 2', '--replica 2') })).rejects.toThrow(
    /en\.mdx:22: step "create", solution `docker service create .*`: exit 125: unknown flag: --replica\n.*lab\.yaml:4: .*no service named `web`/,
  );
});

test('a set-up that fails is reported at its line', async () => {
  await expect(prove({ 'scaling/lab.yaml': `${lab}setup:\n  - docker node rm nobody\n` })).rejects.toThrow(
    /lab\.yaml:11: setup `docker node rm nobody`: exit 1: .*nobody/,
  );
});

test.each([
  ['docker run --name db redis', /does not end\. Add -d/],
  ['docker service create --constraint node.labels.a==b nginx', /does not end\. .*tasks.*add -d/],
  ['reboot', /does not end\. .*power: off/],
  ['watch docker ps', /does not end\. .*Ctrl\+C/],
])('the set-up `%s` is reported with the reason why it hangs', async (line, message) => {
  await expect(prove({ 'scaling/lab.yaml': `${lab}setup:\n  - ${line}\n` })).rejects.toThrow(message);
});

test.each([
  ['its only block', ''],
  ['one of its blocks', '~~~sh run\ndocker service ls\n~~~\n\n'],
])('a step that fails because %s lacks "run" is reported at that block', async (_, more) => {
  const changed = text.replace('sh run', 'sh').replace('<Goal>', `${more}<Goal>`);
  await expect(prove({ 'scaling/en.mdx': changed })).rejects.toThrow(/en\.mdx:21: .*"sh run"/);
});

test('each test that fails is reported at its line', async () => {
  const create = (replicas: number): string => `docker service create --name web --replicas ${replicas} nginx`;
  const unmet = 'unmet: { service: web, running: 2 }';
  const tests = `create:
  nearMisses:
    - { actions: [${create(1)}], ${unmet} }
    - { actions: [${create(2)}, docker service rm web], ${unmet} }
  alternatives:
    - [${create(3)}]
  expects:
    - { run: docker service ls, stdout: 2/2 }
    - { run: docker service ls, stdout: 9/9 }
`;
  const lines = [
    /tests\.yaml:4: This solves the step, at least for a moment.*/,
    /.*tests\.yaml:6: This doesn't solve the step.*/,
    /.*tests\.yaml:9: Its stdout is .*2\/2.*$/,
  ];
  await expect(prove({ 'scaling/tests.yaml': tests })).rejects.toThrow(
    new RegExp(`^.*${lines.map(({ source }) => source).join('\n')}`),
  );
});

test.each([
  ['mark: Running', 'mark: Nothing', /lab\.yaml:7: "mark" matches no line/],
  ['mark: Running', 'keep: Nothing', /lab\.yaml:7: "keep" matches no line/],
  ['run: docker', 'run: dokcer', /lab\.yaml:7: bash: .*dokcer: command not found/],
])('an output with %s → %s fails', async (before, after, message) => {
  await expect(prove({ 'scaling/lab.yaml': lab.replace(before, after) })).rejects.toThrow(message);
});

test('the example course has no mistakes', async () => {
  const { lessons } = await loadCourse(new CourseFolder('examples'));
  expect(lessons.map(({ id }) => id)).toEqual(['non-root', 'read-only', 'limits']);
});

const withVariant = (words: string): Files => ({
  'scaling/lab.yaml': `${lab}    review: true\n    variants:\n      - { web: shop, 2: 3 }\n      - ${words}\n`,
});

test('a variant that its solution leaves unsolved is reported at its line', async () => {
  await expect(prove(withVariant('{ replicas: replica }'))).rejects.toThrow(
    /^[^\n]*lab\.yaml:13: step "create", variant 2, solution .*unknown flag: --replica/,
  );
});

test("so is one of a step that isn't the review task", async () => {
  const files = { 'scaling/lab.yaml': `${lab}    variants:\n      - { replicas: replica }\n` };
  await expect(prove(files)).rejects.toThrow(/lab\.yaml:11: step "create", variant 1, solution .*unknown flag/);
});

test.each([
  ['secret', '{ secret: db_pasword, exists: false }', 'db_pasword. Did you mean "db_password"?'],
  ['secret', '{ service: web, without-secret: db_pasword }', 'db_pasword. Did you mean "db_password"?'],
  ['network', '{ never: { network: bakend } }', 'bakend. Did you mean "backend"?'],
])('a check on a misspelled %s guards nothing: %s', async (kind, check, message) => {
  const setup =
    'setup:\n  - echo x | docker secret create db_password -\n  - docker network create -d overlay backend\n';
  const changed =
    setup + lab.replace('checks:\n', `checks:\n      - ${check.replace('{ never', '{ id: gone, never')}\n`);
  const words = check.includes('never') ? '<Check id="gone" unmet="No.">It never exists</Check>\n\n' : '';
  const files = { 'scaling/lab.yaml': changed, 'scaling/en.mdx': text.replace('</Step>', `${words}</Step>`) };
  await expect(prove(files)).rejects.toThrow(`never has a ${kind} ${message}`);
});

test("a web app listens on its image's port, and fields that it would ignore are mistakes", async () => {
  const withApp = (more: string): Files => ({
    'scaling/lab.yaml': `images:\n  team/app: { webApp: { title: App }, ${more} }\n${lab}`.replace(
      '\nsteps:',
      '\nsetup:\n  - docker run -d -p 3000:3000 team/app; sleep 1; curl -f localhost:3000\nsteps:',
    ),
  });
  expect(await prove(withApp('port: 3000'))).toEqual([]);
  await expect(prove(withApp('port: 3000, log: Ready'))).rejects.toThrow(/lab\.yaml:\d: images: `log` has no effect/);
});

test.each([
  ['{ wbe: shop }', 'The step "create" has no word "wbe" to replace.'],
  ['{}', 'Name a word to replace, as in { shop: forum }.'],
])('the variant %s is a mistake', async (words, message) => {
  expect(await mistakesOf(withVariant(words))).toEqual([`scaling/lab.yaml:13: ${message}`]);
});

describe('Run buttons', () => {
  const run = (line: string, options = ''): string => `\`\`\`sh run ${options}\n${line}\n\`\`\``;
  const inStep = (more: string): Files => ({ 'scaling/en.mdx': text.replace('</Step>', `${more}\n\n</Step>`) });
  const afterwards = (block: string): Files => inStep(`<Afterwards>\n\n${block}\n\n</Afterwards>`);
  const solved = { 'scaling/lab.yaml': `${lab}    solution: [docker service create --name web --replicas 2 nginx]\n` };

  test.each([
    ['a typo in an explanation', afterwards(run('docker servce ls')), /en\.mdx:34: `docker servce ls` fails: .*servce/],
    [
      'a wrong name in a step without checks',
      { 'scaling/en.mdx': `${text}\n<Step id="look" title="Look">\n\n${run('docker service ps wbe')}\n\n</Step>` },
      /en\.mdx:36: .*exits with 1: no such service: wbe/,
    ],
    ['a typo beside a solution', { ...inStep(run('docker servce ls')), ...solved }, /en\.mdx:32: `docker servce ls`/],
    ['a typo in a hint', inStep(`<Hint>\n\n${run('docker ps --al')}\n\n</Hint>`), /en\.mdx:34: .*unknown flag/],
    ['a file that nothing makes', inStep('```yaml file=nope.yml\na: 1\n```'), /en\.mdx:31: .*no file "nope.yml"/],
  ])('fail with %s', async (_, changes, message) => {
    await expect(prove(changes)).rejects.toThrow(message);
  });

  test("may fail if their block says so, and get a warning if the step's checks hold anyway", async () => {
    expect(await prove(afterwards(run('docker service ps wbe', 'fails')))).toEqual([]);
    expect(await prove(inStep(run('docker service ps wbe')))).toEqual([
      expect.stringMatching(/^32: .*no such service/),
    ]);
  });

  test('only get a warning in an explanation or a recap, where published courses let them fail', async () => {
    const block = run('docker service ps wbe');
    for (const files of [afterwards(block), { 'scaling/en.mdx': `${text}\n<Recap>\n\n${block}\n\n</Recap>` }])
      expect(await prove(files)).toEqual([expect.stringMatching(/exits with 1: no such service: wbe\n.*add "fails"/)]);
  });

  const page = (markdown: string, yaml?: string): Files => ({
    'scaling/en.mdx': undefined,
    'scaling/lab.yaml': yaml,
    'scaling/en.md': markdown,
  });

  test.each([
    ['docker servce ls | head', /en\.md:2: .* fails: .*unknown command: docker servce/],
    ['docker service ps wbe | wc -l', /en\.md:2: .* fails: no such service: wbe/],
    ['watch docker service ps wbe', /en\.md:2: .* fails: no such service: wbe/],
  ])("fail with the error that `%s` doesn't exit with", async (line, message) => {
    await expect(prove(page(`~~~sh\n${line}\n~~~`))).rejects.toThrow(message);
  });

  test("say why a service's tasks don't start, with or without a check", async () => {
    const markdown = '## Go\n~~~sh\ndocker service create -d --name web registry.example.com/web\n~~~';
    const cause = /No such image.*--with-registry-auth/;
    expect(await prove(page(markdown))).toEqual([expect.stringMatching(cause)]);
    await expect(prove(page(markdown, 'steps: { go: { checks: [{ service: web, running: 1 }] } }'))).rejects.toThrow(
      cause,
    );
  });

  test('of plain Markdown must still work once their step has a check', async () => {
    const markdown = '## Go\n~~~sh\ndocker service create --name web -p 80:80 nginx\ncurl localhost:81\n~~~';
    await expect(prove(page(markdown, 'steps: { go: { checks: [{ service: web, running: 1 }] } }'))).rejects.toThrow(
      /en\.md:4: .*exits with 7/,
    );
  });

  test('that only some readers need may find their work done, but must be right', async () => {
    const optional = (line: string): Files => page(`If you have none yet:\n\n~~~sh\n${line}\n~~~`);
    expect(await prove(optional('docker network create ingress'))).toEqual([]);
    await expect(prove(optional('docker netwrok create mine'))).rejects.toThrow(/en\.md:4: .*netwrok/);
  });

  test("of plain Markdown leave a solution in lab.yaml the page's directory", async () => {
    const markdown = '## Write\n~~~sh\nmkdir -p app/sub && cd app\necho web > sub/name\n~~~\n## Deploy\nYour turn.';
    const solution = "[cd sub, 'docker service create --name $(cat name) nginx']";
    const yaml = `steps:\n  deploy:\n    checks: [{ service: web, running: 1 }]\n    solution: ${solution}`;
    expect(await prove(page(markdown, yaml))).toEqual([]);
  });

  test('of plain Markdown share a terminal, and prepare the later steps', async () => {
    const markdown = (last: string): Files => ({
      'scaling/en.mdx': undefined,
      'scaling/lab.yaml': undefined,
      'scaling/en.md': [
        '## Deploy\n```sh\nmkdir app && cd app\n```\n```yaml title="s.yml"\nservices:\n  web:\n    image: nginx\n```',
        '```console\n$ docker stack deploy -c s.yml app\n$ docker service logs -f app_web\n```',
        `## Look\n\`\`\`sh\ncat s.yml\n${last}\n\`\`\``,
      ].join('\n'),
    });
    expect(await prove(markdown('docker service ps app_web'))).toEqual([]);
    await expect(prove(markdown('docker service ps web'))).rejects.toThrow(/en\.md:17: .*no such service/);
    expect(await prove(markdown('docker scout cves nginx'))).toEqual([expect.stringMatching(/^17: .*not emulated/)]);
  });
});
