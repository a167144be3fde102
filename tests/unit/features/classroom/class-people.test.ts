import { beforeEach, expect, test, vi } from 'vitest';
import { RefusedByServer } from '../../../../src/features/classroom/model/server-connection.ts';
import { endOtherLaunches, joinAgain, joinByLink } from '../../../../src/features/classroom/ui/state/join.ts';
import {
  membership,
  storedMembership,
  updateMembership,
} from '../../../../src/features/classroom/ui/state/membership.ts';
import {
  migrateGuest,
  people,
  personNamed,
  remember,
  signOut,
  switchTo,
  type Person,
} from '../../../../src/features/classroom/ui/state/people.ts';
import { ownClasses } from '../../../../src/features/classroom/ui/state/own-classes.ts';
import { readPersonalLink } from '../../../../src/features/classroom/model/personal-link.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { classIn } from './people-class.ts';
import { memoryStorage } from '../../ui/memory-storage.ts';

const code = 'calm-otter-47';
const memberNamed = (name: string) => ({ code, id: name, token: `token of ${name}`, name, heard: 0 });
const learner = (name: string): Person => ({ profile: `p${name}`, name, member: memberNamed(name) });

beforeEach(() => {
  vi.stubGlobal('localStorage', memoryStorage());
  vi.stubGlobal('sessionStorage', memoryStorage());
  return () => vi.unstubAllGlobals();
});

test('a name finds somebody who works without a server, however it’s typed, but never a member of a class', () => {
  switchTo({ profile: 'homework', name: 'Ann' });
  switchTo({ profile: 'p지우', name: '지우' });
  switchTo(learner('Ann'));
  switchTo(learner('Ben'));
  for (const name of [' ann ', 'ＡＮＮ']) expect(personNamed(name)?.profile).toBe('homework');
  expect(personNamed('지우'.normalize('NFD'))?.profile).toBe('p지우');
  expect([personNamed('Ben'), personNamed(' ')]).toEqual([undefined, undefined]);
});

test('a personal link is read as mail and chat programs pass it on', () => {
  const token = 'abcdefghij-_0123456789';
  const link = `http://class.test/en/join/#me=${token}`;
  for (const text of [
    link,
    `<${link}>.`,
    `${link}_`,
    `${link}입니다`,
    `#me%3D${token}%29`,
    encodeURIComponent(link),
    link.replace('def', 'd\r\nef'),
  ])
    expect(readPersonalLink(text)).toEqual({ token, isCutOff: false });
  for (const cut of [1, 22, 23]) expect(readPersonalLink(link.slice(0, -cut))?.isCutOff).toBe(true);
  expect(readPersonalLink('#merry-otter-47')).toBeUndefined();
});

test('a new link opens the same profile, also after a merge, and a replaced one makes no second learner', async () => {
  const { join, ask, links, rows, post } = await classIn(openSqlite(':memory:'));
  const [ann, twin] = [await join('Ann'), await join('Ann')];
  switchTo({ profile: 'here', name: twin.name, member: { ...twin, heard: 0 } });
  await ask('merge', { learner: twin.id, into: ann.id });
  const { person } = await joinByLink(post, ann.token);
  expect(person).toMatchObject({ profile: 'here', name: 'Ann' });
  switchTo(person);
  await ask('replace-link', { learner: ann.id });
  expect(await joinAgain(post, person, 'en')).toEqual({ person, path: 'join/' });
  expect(await rows()).toHaveLength(1);
  expect((await joinByLink(post, (await links())[ann.id]!)).person.profile).toBe('here');
});

test('members from before there were profiles keep their work under the owner’s keys', () => {
  localStorage.setItem('swarmbox:class', JSON.stringify(memberNamed('Ann')));
  localStorage.setItem('swarmbox:class-left', JSON.stringify(memberNamed('Cho')));
  expect(membership()?.name).toBe('Ann');
  switchTo(learner('Ben'));
  expect(people().map(({ name, profile }) => [name, profile])).toEqual([
    ['Ben', 'pBen'],
    ['Ann', ''],
    ['Cho', ''],
  ]);
  switchTo(people()[1]);
  expect(membership()?.token).toBe('token of Ann');
  expect(localStorage.getItem('swarmbox:profile')).toBeNull();
});

test('the previous person’s tab can neither use nor change the next person’s membership', () => {
  vi.stubGlobal('document', { documentElement: { dataset: { profile: 'pAnn' } } });
  switchTo(learner('Ann'));
  const ann = membership()!;
  switchTo(learner('Ben'));
  expect(membership()).toBeUndefined();
  updateMembership(ann, { ...ann, heard: 5 });
  updateMembership(ann, undefined);
  expect(storedMembership()?.name).toBe('Ben');
});

test("a learner's token is only in their tab unless the computer is theirs, and their link finds their work", async () => {
  const stored = new Map<string, string>();
  vi.stubGlobal('localStorage', memoryStorage(stored));
  const { join, post, ask } = await classIn(openSqlite(':memory:'));
  const [{ token, id }, twin] = [await join('Ann'), await join('Annie')];
  const { person } = await joinByLink(post, token);
  switchTo(person);
  updateMembership(storedMembership()!, { heard: 3 });
  expect(storedMembership()).toMatchObject({ token, heard: 3, isRemembered: false });
  expect([...stored.values()].join()).not.toContain(token);

  vi.stubGlobal('sessionStorage', memoryStorage());
  expect([storedMembership(), people()]).toEqual([undefined, []]);
  switchTo(learner('Ben'));
  expect([...stored.values()].join()).not.toContain('Ann');
  await ask('merge', { learner: id, into: twin.id });
  const again = (await joinByLink(post, token)).person;
  expect(again.profile).toBe(person.profile);
  remember(again, true);
  vi.stubGlobal('sessionStorage', memoryStorage());
  expect(storedMembership()).toMatchObject({ token, isRemembered: true });
  signOut(again);
  expect([...stored.values()].join()).not.toContain(token);
  expect((await joinByLink(post, token)).person.profile).toBe(person.profile);
});

test('a visitor whose class is gone leaves no name that would open their work', () => {
  const ann = learner('Ann');
  remember(ann, false);
  updateMembership(ann.member!, undefined);
  switchTo(undefined);
  expect([people(), personNamed('Ann')]).toEqual([[], undefined]);
});

test('a guest from before 2.0.0 goes on in their own tab, and is signed out in any other', () => {
  const storeGuest = (): void => {
    const guest = { ...memberNamed('Ann'), token: '', profile: 'pAnn', isGuest: true };
    localStorage.setItem('swarmbox:class', JSON.stringify(guest));
    localStorage.setItem('swarmbox:profile', 'pAnn');
  };
  storeGuest();
  expect([migrateGuest(), storedMembership(), localStorage.getItem('swarmbox:profile')]).toEqual([
    true,
    undefined,
    null,
  ]);
  storeGuest();
  sessionStorage.setItem('swarmbox:guest-token', '{"profile":"pAnn","token":"kept"}');
  expect([migrateGuest(), migrateGuest(), storedMembership()?.token]).toEqual([true, false, 'kept']);
});

test('a launch signs out those whom earlier launches stored, and nobody whose only way in is a link', async () => {
  for (const name of ['Ann', 'Ben', 'Cho']) switchTo(learner(name));
  const keys = [`lms-${'a'.repeat(22)}`, 'b'.repeat(22)];
  localStorage.setItem('swarmbox:classes', JSON.stringify(keys.map((key) => ({ code: key, key }))));
  const post = <T>(_: string, body: object) => Promise.resolve({ isInLms: !JSON.stringify(body).includes('Ben') } as T);
  await endOtherLaunches(post, learner('Ann'));
  expect(people().map(({ name }) => name)).toEqual(['Ben', 'Ann']);
  expect(ownClasses().map(({ key }) => key)).toEqual([keys[1]]);
});

test.each([
  ['was deleted', new RefusedByServer('no such learner'), ['rejoin', 'enrolled', 'join']],
  ['can’t be reached', new Error('offline'), ['rejoin']],
])('a learner gets back to their work if the class %s', async (_, error, routes) => {
  const post = vi.fn<(route: string) => Promise<never>>().mockRejectedValue(error);
  const arrival = await joinAgain(post, learner('Ann'), 'en');
  expect(arrival).toEqual({ person: learner('Ann'), path: '' });
  expect(post.mock.calls.map(([route]) => route)).toEqual(routes);
});

test('a long name finds the work that an earlier release has stored under its first 24 characters', () => {
  const name = 'Maria del Carmen Fernández de la Vega';
  switchTo({ profile: 'cut', name: name.slice(0, 24) });
  switchTo({ profile: 'whole', name: `${name} Sanz` });
  expect([name, `${name} Sanz`].map((each) => personNamed(each)?.profile)).toEqual(['cut', 'whole']);
});
