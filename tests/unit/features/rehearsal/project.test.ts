import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { besideOf, rehearse } from '../../../../src/features/rehearsal/model/index.ts';
import { withLines } from '../../../../src/features/rehearsal/model/project/add-lines.ts';
import { convertProject } from '../../../../src/features/rehearsal/model/project/convert-project.ts';
import { givenBeside } from '../../../../src/features/rehearsal/model/project/given-files.ts';
import { keepEdits } from '../../../../src/features/rehearsal/model/project/keep-edits.ts';
import type { Task } from '../../../../src/features/rehearsal/model/worker.ts';
import { archiveOf } from '../../../../src/features/rehearsal/ui/state/archive.ts';
import { emptyDraft, finishedConversion, missingInput } from '../../../../src/features/rehearsal/ui/state/draft.ts';
import {
  chosenFolder,
  mostFiles,
  withFiles,
  withFolder,
} from '../../../../src/features/rehearsal/ui/state/open-files.ts';
import { deployedLab } from '../../../../src/features/rehearsal/ui/state/replay.ts';
import { RehearsalSession } from '../../../../src/features/rehearsal/ui/state/session.ts';
import { lackingPasswords, withoutPasswords } from '../../../../src/features/rehearsal/ui/state/without-passwords.ts';

const compose = `services:
  web:
    build: .
    ports: ["8080:80"]
    env_file: .env
    volumes: [./src:/app/src]
  cache:
    image: redis:7
    ports: ["127.0.0.1:6379:6379"]
  admin:
    image: adminer
    profiles: [tools]
`;
const shop = {
  'compose.yaml': compose,
  '.env': 'export SECRET_KEY="Tr0ub4dor"\n',
  'src/app.py': 'print()',
  'video.mp4': 'large',
  'node_modules/a/index.js': '',
  'node_modules/b/index.js': '',
};
const decided = { 'web.mount./app/src': 'image', images: 'registry', 'database-ports': 'unpublished' };

/** A file as a folder picker lists it. */
const picked = (path: string, text = '') =>
  Object.assign(new File([text], path.replace(/.*\//, '')), { webkitRelativePath: `shop/${path}`, content: text });
const folderWith = (files: Record<string, string>) =>
  chosenFolder(Object.entries(files).map((each) => picked(...each)));

/** A session whose conversions run when the test lets them, and whose rehearsals are only listed. */
function page(draft = emptyDraft) {
  const [rehearsed, read, compared]: [Task[], string[], string[]] = [[], [], []];
  let waiting: (() => void) | undefined;
  const readBlob = (blob: Blob): Uint8Array => {
    const { name, content } = blob as ReturnType<typeof picked>;
    read.push(name);
    return new TextEncoder().encode(content);
  };
  const session = new RehearsalSession(
    (task, answer) => {
      if ('compared' in task) compared.push(task.compared);
      else if ('project' in task) waiting = () => answer(convertProject(task, readBlob).answer);
      else rehearsed.push(task);
      return () => undefined;
    },
    { draft },
  );
  const settle = (): void => {
    for (let run = waiting; run; run = waiting) {
      waiting = undefined;
      run();
    }
  };
  const open = async (files: Record<string, string>): Promise<void> => {
    session.load(await withFolder(session.draft.value, folderWith(files)));
    settle();
  };
  const choose = (...change: Parameters<typeof session.choose>): void => {
    session.choose(...change);
    settle();
  };
  return { session, rehearsed, compared, read, readBlob, settle, open, choose };
}

test('a folder is rehearsed once it’s decided, and the suggested lines end its failed requests', async () => {
  const { session, rehearsed, read, open, choose } = page();
  await open(shop);
  expect(session.draft.value.conversion).toMatchObject({ result: { open: [{}, {}] }, survey: { profiles: ['tools'] } });
  expect(rehearsed).toEqual([]);
  choose({ choices: decided });
  expect(new Set(read)).toEqual(new Set(['compose.yaml', '.env']));

  const report = ({ files, beside = {}, before: _, ...task }: Task) =>
    rehearse({ ...task, stack: { files, beside: besideOf(beside) }, showValues: true, skipFixes: true });
  const first = await report(rehearsed[0]!);
  const { lines = '' } = first.findings.find(({ kind }) => kind === 'too-early')?.suggestion ?? {};
  session.applyFix({ files: [{ name: 'stack.yml', text: withLines(session.draft.value.stack, lines)! }] });
  const { verdict, release } = await report(rehearsed[1]!);
  expect(verdict.outcome).toBe('passes');
  expect(release?.services.flatMap(({ ports }) => ports)).toMatchObject([{ port: 8080, lost: 0 }]);

  const typed = deployedLab(first).lab.lines.flatMap(({ input }) =>
    input.type === 'terminal.input' ? input.data : [],
  );
  expect(typed.slice(1)).toEqual(["docker stack deploy -d -c 'stack.yml' 'shop'\r", 'docker stack services shop\r']);
});

test('the comparison follows the stack file through an edit and an undo', async () => {
  const { session, compared, open, choose } = page();
  await open(shop);
  choose({ choices: decided });
  const { stack } = session.draft.value;
  session.rehearse();
  session.applyFix({ files: [{ name: 'stack.yml', text: `${stack}# fixed\n` }] });
  session.undo();
  expect(compared).toEqual([stack, `${stack}# fixed\n`, stack]);
});

test("a project's .env is read as Compose does, whichever tab it's opened in", async () => {
  const { session, open } = page();
  await open(shop);
  const { texts, variables } = await withFiles(session.draft.value, [picked('env.txt', 'A=${B}')], 'variables');
  expect([texts, variables]).toEqual([{ '.env': 'A=${B}' }, {}]);
});

test('a zip file has to be unpacked first', async () => {
  await expect(withFiles(emptyDraft, [picked('shop-swarm.zip')], 'stack')).rejects.toThrow('archive');
});

test('edits of the stack file outlive another decision and a reload, and are downloaded', async () => {
  const { session, open, choose } = page();
  await open(shop);
  choose({ choices: decided });
  session.edit({ stack: session.draft.value.stack.replace('  web:\n', '  web:\n    # mine\n    init: true\n') });
  choose({ choices: { ...decided, 'web.mount./app/src': 'copy' }, profiles: ['tools'] });
  const stored = JSON.stringify(withoutPasswords(session.draft.value));
  expect(stored).not.toContain('Tr0ub4dor');

  const reloaded = page(JSON.parse(stored) as typeof emptyDraft);
  expect(missingInput(reloaded.session.draft.value)).toBe('folder');
  await reloaded.open(shop);
  const draft = reloaded.session.draft.value;
  const files = unzipSync(archiveOf(finishedConversion(draft)!, draft.stack, 'private'));
  const stack = strFromU8(files['swarm/stack.yml']!);
  expect(stack).toContain('# mine');
  expect(parse(stack)).toMatchObject({ services: { web: { init: true, configs: [{}] }, admin: {} } });
  expect(finishedConversion(draft)!.variables).toMatchObject({ STACK_ENV_SECRET_KEY: 'Tr0ub4dor' });
});

test('a changed project outdates the result, and a choice that is gone gives way to the default', async () => {
  const { session, open, choose, settle } = page();
  await open(shop);
  choose({ choices: decided });
  session.edit({ texts: { 'compose.yaml': compose.replace('build: .', 'image: team/web') } });
  expect(session.outdated.value).toBe('settings');
  session.rehearse();
  settle();
  const decisions = finishedConversion(session.draft.value)!.changes.flatMap(({ decision }) => decision ?? []);
  expect(decisions.find(({ ownId }) => ownId === 'web.mount./app/src')).toMatchObject({ chosen: 'node' });
});

test('a missing file and a missing variable are named, and a file that is too large is not read', async () => {
  const { session, open, read } = page();
  await open({ 'compose.yaml': compose.replace('redis:7', 'redis:${TAG:-7}') });
  const refused = { result: { missingFile: '.env' }, survey: { variables: ['TAG'] } };
  expect(session.draft.value.conversion).toMatchObject(refused);
  await open({ ...shop, '.env': '#'.repeat(1_000_001) });
  expect(session.draft.value.conversion?.result).toMatchObject({
    message: { en: expect.stringMatching(/^\.env is larger than 1 MB/) as string },
  });
  expect(read).not.toContain('.env');
});

test('packages don’t count towards the limit of a folder', () => {
  const many = (folder: string) =>
    Array.from({ length: mostFiles + 1 }, (_, i) => ({ webkitRelativePath: `shop/${folder}/${i}` }) as File);
  expect(chosenFolder(many('web/node_modules')).opened).toEqual({ 'web/node_modules': null });
  expect(() => chosenFolder(many('uploads'))).toThrow('tooMany');
});

test('a Compose file is converted first, and a stack file is rehearsed with the files beside it', async () => {
  const stack = 'services:\n  web:\n    image: nginx\n    env_file: .env\n';
  for (const text of [stack, compose]) {
    const { session, rehearsed } = page();
    session.edit({ stack: text });
    expect([rehearsed.length, session.converting.value]).toEqual(text === stack ? [1, undefined] : [0, 'running']);
  }
  const both = await withFiles(emptyDraft, [picked('prod.yml', compose), picked('.env', 'A=1')], 'stack');
  expect(both).toMatchObject({ compose: { files: ['prod.yml'] }, texts: { '.env': 'A=1' } });

  const { rehearsed, open, readBlob } = page();
  await open({ 'stack.yml': stack, '.env': 'A=1' });
  expect(rehearsed).toMatchObject([{ files: [{ text: stack }], engine: 29 }]);
  expect(givenBeside(rehearsed[0]!, readBlob).file('.env')?.content).toBe('A=1');
});

test.each([
  ['lists', 'a: [x, w]', 'a: [x, w, mine]', 'a: [w, z]', { a: ['w', 'mine', 'z'] }, []],
  ['the same key', 'a: {b: 1, c: 1}', 'a: {b: 2, c: 2}', 'a: {b: 3, c: 1}', { a: { b: 3, c: 2 } }, ['a.b']],
  ['a removed service', 'a: {b: 1}\nc: 1', 'a: {b: 2}\nc: 1', 'c: 1', { c: 1 }, ['a']],
  ['a changed entry that is gone', 'a: [x]', 'a: [mine]', 'a: [z]', { a: ['z'] }, ['a']],
  ['an octal mode', 'a: 1', 'a: 2', 'a: 1\nmode: 0555', { a: 2, mode: 0o555 }, []],
])('edits and a new conversion are merged: %s', (_, base, edited, next, content, replaced) => {
  const merged = keepEdits(base, edited, next)!;
  expect([parse(merged.text, { version: '1.1' }), merged.replaced]).toEqual([content, replaced]);
});

test('an invalid edit is never overwritten', () => {
  expect(keepEdits('a: 1', 'a: [', 'a: 2')).toBeUndefined();
});

test('a stored draft has placeholders for its passwords, and keeps the rest', () => {
  const stack = `services:
  db:
    image: postgres:16
    command: --requirepass Sw0rdfish
    environment:
      POSTGRES_PASSWORD: postgres
      URL: postgres://postgres:postgres@db/shop
      API_TOKEN: "open sesame"
      JWT_SECRET: |
        multi line
      TLS: "-----BEGIN PRIVATE KEY-----\\nMIIEvQ\\n-----END PRIVATE KEY-----"
  web:
    environment:
      - "DB_PASSWORD=s3cret;tail"
      - OTHER_PASSWORD=\${OTHER_PASSWORD}
`;
  const texts = { 'secrets/db': 'hunter2\n', '.env': 'TAG=1\nexport SMTP_PASS=two words\n' };
  const variables = { TAG: '1', OTHER_PASSWORD: 'letmein' };
  const stored = withoutPasswords({ ...emptyDraft, stack, texts, variables, swarm: '[{"Env":["TOKEN=fr0mswarm"]}]' });
  expect(JSON.stringify(stored)).not.toMatch(
    /Sw0rd|sesame|multi|MIIE|s3cret|tail|hunter2|words|letmein|fr0mswarm|:postgres@/,
  );
  expect(parse(stored.stack)).toMatchObject({
    services: {
      db: { image: 'postgres:16', environment: { URL: 'postgres://postgres:password-left-out@db/shop' } },
      web: { environment: ['DB_PASSWORD=password-left-out', 'OTHER_PASSWORD=${OTHER_PASSWORD}'] },
    },
  });
  expect(lackingPasswords(stored)).toEqual(['stack.yml', 'secrets/db', '.env', 'OTHER_PASSWORD']);
});

test('a conversion can be cancelled, and starts again with the next rehearsal', () => {
  const { session } = page();
  session.edit({ stack: compose });
  expect(session.canCancel).toBe(true);
  session.cancel();
  expect([session.canCancel, session.converting.value]).toEqual([false, 'cancelled']);
  session.rehearse();
  expect(session.converting.value).toBe('running');
});
