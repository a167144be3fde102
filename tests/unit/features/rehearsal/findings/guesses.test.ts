// @module-tag slow
import { expect, test } from 'vitest';
import { rehearse, type RehearsalInput } from '../../../../../src/features/rehearsal/model/index.ts';
import { deployed, findingIn, noRetries, oneHost, stackOf } from '../stacks.ts';

/** An update in which `<a|b>` changes from `a` to `b`, or a first deployment if nothing does. */
function rehearsed(service: string, more: Partial<RehearsalInput> = {}, volume = '') {
  const text = `services:\n  app: { ${service} }\nvolumes: { data: { ${volume} } }\n`;
  const version = (part: string) => stackOf(text.replace(/<([^<>|]*)\|([^<>|]*)>/g, part));
  const before = text.includes('|') && { before: version('$1') };
  return rehearse({ name: 'shop', stack: version('$2'), ...before, onlyChanges: true, ...more });
}

const db = 'image: "postgres:16", environment: { POSTGRES_PASSWORD: x }, volumes: ["data:/var/lib/postgresql/data"]';
const placed = (constraint: string): string => `${db}, deploy: { placement: { constraints: [${constraint}] } }`;

test.each([
  ['--name', db, { isNameStated: true }, '<|name: prod_data>'],
  ['--hosts', db, { assumptions: { hosts: 3 } }, ''],
  [
    '--memory',
    'image: nginx, deploy: { resources: { reservations: { memory: 20G } } }',
    { assumptions: { memory: 16 } },
    '',
  ],
  ['TAG', 'image: "acme/app:<1|${TAG}>"', { variables: { TAG: '' } }, ''],
])('a guess only warns, and stating %s settles it', async (option, service, stated, volume) => {
  const { verdict, findings } = await rehearsed(service, {}, volume);
  // Docker refuses an image without its tag, so nothing was tried.
  expect(verdict.outcome).toBe(option === 'TAG' ? 'unchecked' : 'warns');
  expect(findings[0]?.guess?.en).toContain(option);
  expect((await rehearsed(service, stated, volume)).verdict.outcome).toBe('fails');
});

test.each([
  ['an unchanged file without its variables', 'image: "acme/app:${TAG:?}"<|>', 'passes'],
  ['a password from the shell', placed('node.hostname == a').replace(': x', ': null'), 'passes'],
  ['a tag that may be newer than Swarmbox', `image: "nginx:1.41", deploy: { ${noRetries} }`, 'warns'],
  [
    'a script that never gets healthy here',
    `image: nginx, command: sh -c "sleep 1d", healthcheck: { test: "false", retries: 1 }, deploy: { ${noRetries} }`,
    'warns',
  ],
  ['PostgreSQL 18 with the old path', `${db.replace(':16', ':18')}, deploy: { ${noRetries} }`, 'fails'],
  ['a move to another node', placed('node.hostname == <a|b>'), 'fails'],
  ['a label in place of a host name', placed('node.<hostname|labels.db> == a'), 'warns'],
])('%s', async (_, service, outcome) => expect((await rehearsed(service)).verdict.outcome).toBe(outcome));

test('an unknown image gets advice, but no patch', async () => {
  const rehearsal = await rehearsed('image: "registry.example/api:<1|2>", ports: ["80:80"]', oneHost);
  expect(findingIn(rehearsal, 'gap').severity).toBe('warning');
  expect(findingIn(rehearsal, 'gap').suggestion?.lines).toMatch(/healthcheck[^]*start-first/);
  expect(rehearsal.fix).toBeUndefined();
});

test("a service's name doesn't make it a database", async () => {
  const { findings } = await deployed('services:\n  db-sync: { image: "python:3.12", command: sleep 1d }\n');
  expect(findings).toEqual([]);
});

test("a guessed name that is too long for Docker doesn't fail the file", async () => {
  const rehearsal = await rehearsed('image: nginx', { name: 'a'.repeat(61) });
  expect(findingIn(rehearsal, 'refused')).toMatchObject({
    severity: 'warning',
    guess: { en: expect.stringContaining('--name') },
  });
});

test("the external networks that are made up for two versions don't overlap", async () => {
  const on = (name: string) =>
    stackOf(`services: { web: { image: nginx } }\nnetworks: { default: { external: true, name: ${name} } }`);
  expect((await rehearse({ name: 'shop', before: on('a'), stack: on('b'), onlyChanges: true })).notUp).toEqual([]);
});
