import { setTimeout as sleep } from 'node:timers/promises';
import { exportJWK, generateKeyPair, UnsecuredJWT, type JWTPayload } from 'jose';
import { afterAll, describe, expect, test } from 'vitest';
import type { Gradebook } from '../../../../src/features/classroom/model/marks/assignments.ts';
import { day } from '../../../../src/features/classroom/model/term.ts';
import { roleOf } from '../../../../src/features/classroom/server/lti/claims.ts';
import { idOf, removePlatform } from '../../../../src/features/classroom/server/lti/platforms.ts';
import { withCanvasOrigins } from '../../../../src/features/classroom/server/lti/platforms.ts';
import { ltiTables } from '../../../../src/features/classroom/server/schema.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { claim, role } from '../../../support/lms.ts';
import { kinds } from './databases.ts';
import { activity, ann, ben, ltiRoom, teacher } from './lti-room.ts';

const all = kinds();
afterAll(() => Promise.all(all.map(({ leave }) => leave())));

const newRoom = async () => ltiRoom(openSqlite(':memory:'));

describe.each(all)('on $name', (kind) => {
  const room = async () => {
    await kind.empty();
    return ltiRoom(await kind.open());
  };

  test('a learner gets to the activity, as the same person on any device, in a locked class', async () => {
    const { launch, classes } = await room();
    const [first, second] = await Promise.all([launch(ann), launch(ann)]);
    expect(first.location).toBe(`../../en/join/#ticket=${first.ticket}&to=on-call%2F%23shift%3D1-easy-2-1`);
    expect(second.token).toBe(first.token);
    const { code } = await classes.rejoin(first.token);
    expect(await classes.rows(code)).toMatchObject({
      doorOpen: false,
      rows: [{ name: ann.name, identity: { email: '4@example.edu' } }],
    });
  });

  test("a teacher gets the board with the whole roster for a day, and deleting the class deletes the LMS's data", async () => {
    const { launch, post, lms, wait, database } = await room();
    lms.users.push(...['6', '7', '8'].map((id) => ({ ...ann, id, name: `No ${id}` })));
    const { board } = await launch(teacher);
    const names = async () => (await post<Gradebook>('gradebook', board)).rows.map(({ name }) => name);
    await expect.poll(names).toEqual([ann.name, 'LMS user 5', 'No 6', 'No 7', 'No 8']);
    await launch({ ...ben, name: 'Ben' });
    expect(await names()).toContain('Ben');
    expect((await post<Gradebook>('gradebook', board)).assignments).toMatchObject([{ points: 10 }]);

    wait(day + 1);
    await expect(names()).rejects.toThrow('not allowed');
    expect((await launch(teacher)).board).toEqual(board);
    await post('delete', board);
    for (const table of ltiTables) expect(await database.read(`SELECT * FROM ${table}`), table).toEqual([]);
  });

  test('a ticket is redeemed once, and only within two minutes', async () => {
    const { launch, post, wait } = await room();
    const { ticket, token } = await launch(ann);
    await expect(post('redeem', { ticket })).rejects.toThrow('ticket used');
    const late = await post<object>('ticket', { token });
    wait(121_000);
    await expect(post('redeem', late)).rejects.toThrow('ticket used');
  });

  test('a class that has ended lets its people look, and nobody new in', async () => {
    const { launch, post } = await room();
    const { token } = await launch(ann);
    await post('end', (await launch(teacher)).board);
    expect(await launch(ann)).toMatchObject({ token });
    expect((await launch({ ...ann, id: 'late' })).text).toContain('has ended');
  });

  test('a launch is accepted once', async () => {
    const { login, visit, lms } = await room();
    const fields = await login((nonce) => lms.sign({ ...lms.claimsFor(ann, activity), ...nonce }));
    const answers = await Promise.all([visit('enter', fields), visit('enter', fields)]);
    expect(answers.map(({ status }) => status).sort((a, b) => a - b)).toEqual([303, 403]);
  });
});

test('a launch that is forged, misdirected or stale is refused, and creates nothing', async () => {
  const { login, visit, lms, addLms, wait, database } = await newRoom();
  const other = await addLms();
  const stranger = await exportJWK((await generateKeyPair('RS256', { extractable: true })).privateKey);
  const claims = (nonce: JWTPayload, change: JWTPayload = {}) => ({
    ...lms.claimsFor(teacher, activity),
    ...nonce,
    ...change,
  });
  const changed = (change: JWTPayload) => (nonce: JWTPayload) => lms.sign(claims(nonce, change));
  const now = lms.now() / 1000;
  const cases: [string, Parameters<typeof login>[0]][] = [
    ['signature verification failed', (nonce) => lms.sign(claims(nonce), 'RS256', stranger)],
    ['"alg"', (nonce) => lms.sign(claims(nonce), 'HS256', new Uint8Array(32))],
    ['"alg"', (nonce) => lms.sign(claims(nonce), 'PS256')],
    ['"alg"', (nonce) => Promise.resolve(new UnsecuredJWT(claims(nonce)).encode())],
    ['no applicable key', (nonce) => other.sign(claims(nonce))],
    ['"iss"', changed({ iss: other.origin })],
    ['"aud"', changed({ aud: 'another' })],
    ['another audience', changed({ aud: [lms.clientId, 'another'] })],
    ['another audience', changed({ azp: 'another' })],
    ['deployment ID 2', changed({ [claim('deployment_id')]: '2' })],
    ['"exp"', changed({ exp: now - 61 })],
    ['"iat"', changed({ iat: now + 120 })],
    ['nonce', changed({ nonce: 'another' })],
    ['version', changed({ [claim('version')]: '1.1' })],
    ['sub', changed({ sub: '' })],
    ['context', changed({ [claim('context')]: undefined })],
  ];
  for (const [reason, sign] of cases)
    expect(await visit('enter', await login(sign)), reason).toMatchObject({
      status: 403,
      text: expect.stringContaining(reason),
    });

  const sound = await login(changed({}));
  expect((await visit('enter', { ...sound, secret: 'of another browser' })).text).toContain('another browser');
  expect((await visit('enter', { ...sound, state: `${sound['state']!.slice(0, -3)}AAA` })).text).toContain(
    'state is invalid',
  );
  expect((await visit(`enter?${new URLSearchParams(sound)}`)).status).toBe(403);
  wait(601_000);
  expect((await visit('enter', sound)).text).toContain('has expired');
  expect((await visit('login', { iss: 'https://<b>.example', login_hint: '1' })).text).toContain(
    'issuer https://<b>.example',
  );
  expect(await database.read('SELECT * FROM classes')).toEqual([]);
});

test('roles come from the course', async () => {
  const { launch, post, classes } = await newRoom();
  const { board } = await launch(teacher);
  const { token, board: own } = await launch(ann);
  expect(own.key).toBe('');
  await expect(post('board', { ...board, key: token })).rejects.toThrow('not allowed');
  expect((await launch(ann, null)).text).toContain('Only teachers');
  expect((await launch({ ...ann, id: '9', roles: [role('Mentor')] })).status).toBe(403);

  const { board: helping } = await launch({
    ...teacher,
    id: '8',
    roles: [role('Instructor'), role('Instructor#TeachingAssistant').replace('#', '/')],
  });
  expect(await classes.roleOf(helping.code, helping.key)).toBe('assistant');
  await expect(post('board', { ...helping, key: helping.key.replace('assistant-', '') })).rejects.toThrow(
    'not allowed',
  );
  await expect(post('replace-key', { ...board, newKey: 'a'.repeat(22) })).rejects.toThrow('not allowed');

  await post('remove', { ...board, learner: (await classes.rejoin(token)).id });
  expect((await launch(ann)).text).toContain('has removed you');
  await launch({ ...teacher, roles: ann.roles });
  await expect(post('board', board)).rejects.toThrow('not allowed');
});

test.each([
  [[role('Learner'), 'http://purl.imsglobal.org/vocab/lis/v2/institution/person#Instructor'], 'learner'],
  [['http://purl.imsglobal.org/vocab/lis/v2/system/person#Administrator'], undefined],
  [['Instructor'], 'teacher'],
  [[role('ContentDeveloper')], 'assistant'],
  [[], undefined],
])('the roles %j make someone %s', (roles, expected) => expect(roleOf(roles)).toBe(expected));

test("one course or platform can't reach another's work, although their IDs are the same", async () => {
  const { launch, post, classes, addLms, database, lms } = await newRoom();
  const [{ board }, { token }] = [await launch(teacher), await launch(ann)];
  const { id } = await classes.rejoin(token);
  for (const [at, from] of [
    [{ ...activity, course: '7' }, lms],
    [activity, await addLms()],
  ] as const) {
    const { board: own } = await launch(teacher, at, from);
    expect(own.code).not.toBe(board.code);
    await expect(post('gradebook', { ...own, code: board.code })).rejects.toThrow('not allowed');
    await expect(post('lab', { ...own, learner: id, from: 0 })).rejects.toThrow('no such learner');
    expect((await classes.rejoin((await launch(ann, at, from)).token)).code).toBe(own.code);
  }
  await removePlatform(database, idOf({ issuer: lms.origin, clientId: lms.clientId }));
  await expect(post('board', board)).rejects.toThrow('not allowed');
});

test("a platform's new key is fetched", { tags: 'slow' }, async () => {
  const { launch, lms } = await newRoom();
  await launch(ann);
  await lms.rotateKey();
  await sleep(1_100);
  expect((await launch(ann)).status).toBe(303);
});

test('only Canvas’s teachers have to say how the assignment is graded, and the activity carries that', async () => {
  const { launch, visit, lms } = await newRoom();
  expect((await launch(teacher, null)).page.querySelector('[name=grading]')).toBeNull();
  lms.product = 'canvas';
  const picker = (await launch(teacher, null)).page;
  expect(picker.querySelector('[name=grading][required] option')!.attributes['value']).toBe('');
  const ticket = picker.querySelector('[name=ticket]')!.attributes['value']!;
  const { page } = await visit('picked', { ticket, item: 'jobs', grading: 'points' });
  await visit(page.querySelector('form')!.attributes['action']!, {
    JWT: page.querySelector('input')!.attributes['value']!,
  });
  expect(lms.activities[1]!.custom).toMatchObject({ grading: 'points' });
});

test('a teacher picks a lesson or a shift, with its points', async () => {
  const { launch, visit, lms } = await newRoom();
  const ticket = (await launch(teacher, null)).page.querySelector('[name=ticket]')!.attributes['value']!;
  for (const fields of [
    { item: 'jobs', points: '25' },
    { item: 'shift', level: 'hard', length: '4' },
  ]) {
    const { page } = await visit('picked', { ticket, ...fields });
    await visit(page.querySelector('form')!.attributes['action']!, {
      JWT: page.querySelector('input')!.attributes['value']!,
    });
  }
  expect(lms.activities.slice(1)).toMatchObject([
    { custom: { item: 'jobs' }, max: 25 },
    { custom: { item: expect.stringMatching(/^shift\/\d-hard-4-\d+$/) }, max: 10 },
  ]);
  expect((await launch(ann, lms.activities[1])).location).toMatch(/&to=jobs%2F$/);
  expect((await visit('picked', { ticket: 'forged', item: 'jobs' })).status).toBe(403);
  expect((await launch(ann, { ...activity, custom: { item: 'unknown' } })).text).toContain('doesn’t have');
});

test("an invitation registers one platform, and makes the server call no other's address", async () => {
  const { visit, invitedLms, lms: other, wait } = await newRoom();
  const { lms, link } = await invitedLms();
  const calls = other.requests.length;
  expect((await visit(link)).text).toContain('Paste it into your LMS');
  expect((await visit(lms.registrationUrl(`${link}x`))).status).toBe(403);
  expect((await visit(other.registrationUrl(link))).status).toBe(403);
  for (const field of ['issuer', 'jwks_uri', 'token_endpoint', 'registration_endpoint']) {
    lms.configuration = { [field]: `${other.origin}/keys` };
    expect((await visit(lms.registrationUrl(link))).text, field).toContain('is outside');
  }
  lms.configuration = {};
  lms.intercept = (_, response) => Boolean(response.writeHead(302, { location: `${other.origin}/openid` }).end());
  expect((await visit(lms.registrationUrl(link))).text).toContain('answered 302');
  lms.intercept = (_, response) => Boolean(response.end(' '.repeat(2_000_001)));
  expect((await visit(lms.registrationUrl(link))).text).toContain('too large');
  expect(other.requests).toHaveLength(calls);

  lms.intercept = undefined;
  expect((await visit(lms.registrationUrl(link))).text).toContain('is registered');
  expect((await visit(lms.registrationUrl(link))).text).toContain('already used');
  const late = await invitedLms();
  wait(7 * day);
  expect((await visit(late.lms.registrationUrl(late.link))).text).toContain('has expired');
});

test('hosted Canvas is told of all its origins at once, and its deployment is found', async () => {
  const { visit, invitedLms, launch } = await newRoom();
  const { lms, link } = await invitedLms();
  lms.configuration = { issuer: 'https://canvas.instructure.com' };
  expect((await visit(lms.registrationUrl(link))).text).toContain('canvas.instructure.com\nhttps://sso.canvaslms.com');
  expect(withCanvasOrigins(['https://school.beta.instructure.com'])).toContain('https://sso.beta.canvaslms.com');
  lms.configuration = {};
  lms.registered = { deployment_id: '1' };
  await visit(lms.registrationUrl(link));
  expect((await launch(ann, activity, lms)).status).toBe(303);
});
