import { expect, test } from 'vitest';
import { convert, folderOf } from '../../../../../src/features/rehearsal/model/convert/index.ts';
import { largestSource } from '../../../../../src/features/rehearsal/model/file-sizes.ts';
import { readProject } from '../../../../../src/lab/rules/compose-project.ts';
import { converted } from './project.ts';

const web = 'services:\n  web:\n    image: nginx:1.27\n';
const padding = '#'.repeat(largestSource);

test.for([
  ['compose.yaml', { 'compose.yaml': web + padding }],
  ['.env', { 'compose.yaml': web, '.env': `A=1\n${padding}` }],
  ['web.env', { 'compose.yaml': `${web}    env_file: web.env`, 'web.env': `A=1\n${padding}` }],
  ['more/compose.yaml', { 'compose.yaml': 'include: [more/compose.yaml]', 'more/compose.yaml': web + padding }],
] as const)('%s is refused unread if it is too large', ([name, files]) => {
  const folder = folderOf('shop', files);
  const read: string[] = [];
  const result = convert({ ...folder, read: (path) => (read.push(path), folder.read(path)) });
  expect(result).toMatchObject({ message: { en: expect.stringMatching(`^${name} is larger than 1 MB`) as string } });
  expect(read).not.toContain(`${folder.directory}/${name}`);
});

test('a project has no more services than a rehearsal', () => {
  const services = Array.from({ length: 501 }, (_, i) => `  s${i}: { image: nginx }\n`);
  expect(() => converted(`services:\n${services.join('')}`)).toThrow('501 services, but Swarmbox converts up to 500');
});

const newer = {
  umask: `${web}    umask: 077`,
  use_service_name_alias: `${web}    networks: { default: { use_service_name_alias: false } }`,
  jobs: `${web}jobs:\n  backup: { image: busybox, depends_on: [web], triggers: { schedule: ['0 3 * * *'] } }`,
};

test.for(Object.entries(newer))("a lab's Compose is too old for %s", ([key, text]) => {
  const files = {
    kindOf: (path: string) => (path === '/a/compose.yaml' ? 'file' : undefined),
    read: () => text,
  } as const;
  expect(readProject(files, { directory: '/a' })).toMatchObject({
    message: expect.stringContaining(`additional properties '${key}' not allowed`) as string,
  });
});

test.for([
  ['umask', 'unsupported', 'without', 4],
  ['use_service_name_alias', 'unsupported', 'without', 4],
  ['jobs', 'jobs', 'omitted', 4],
] as const)('the owner decides about %s', async ([key, id, choice, line]) => {
  const { open, changes } = converted(newer[key]);
  expect(open).toMatchObject([{ id }]);
  expect(changes[0]).toMatchObject({ place: { line, key: expect.stringContaining(key) as string } });
  const decided = converted(newer[key], { choices: { [id]: choice } });
  expect(decided.open).toEqual([]);
  expect(Object.keys(decided.stack.services)).toEqual(['web']);
  expect(await decided.compare()).toMatchObject({ verdict: 'same' });
});

test.for([`${web}    umask:`, `${web}    networks: { default: { use_service_name_alias: true } }`, `${web}jobs: {}`])(
  'a default brings no question: %j',
  (text) => {
    expect(converted(text).open).toEqual([]);
  },
);

test("an included project's jobs count too", () => {
  const { changes } = converted({ 'compose.yaml': 'include: [more.yaml]', 'more.yaml': newer.jobs });
  expect(changes[0]!.what.en).toContain('backup');
});
