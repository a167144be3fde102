import { beforeEach, expect, test, vi } from 'vitest';
import { RefusedByServer } from '../../../../src/features/classroom/model/server-connection.ts';
import { joinAgain } from '../../../../src/features/classroom/ui/state/join.ts';
import {
  membership,
  storedMembership,
  updateMembership,
} from '../../../../src/features/classroom/ui/state/membership.ts';
import { people, personNamed, switchTo, type Person } from '../../../../src/features/classroom/ui/state/people.ts';
import { memoryStorage } from '../../ui/memory-storage.ts';

const code = 'calm-otter-47';
const memberNamed = (name: string) => ({ code, id: name, token: `token of ${name}`, name, heard: 0 });
const learner = (name: string): Person => ({ profile: `p${name}`, name, member: memberNamed(name) });

beforeEach(() => {
  vi.stubGlobal('localStorage', memoryStorage());
  return () => vi.unstubAllGlobals();
});

test('everyone who has joined is found by name in their own class, however they type it', () => {
  switchTo({ ...learner('Ann 2'), typedName: 'Ann' });
  switchTo(learner('지우'));
  switchTo({ profile: 'homework', name: 'Ann' });
  switchTo(undefined);
  for (const name of ['Ann 2', ' ann ', 'ＡＮＮ']) expect(personNamed(name, code)?.profile).toBe('pAnn 2');
  expect(personNamed('지우'.normalize('NFD'), code)?.profile).toBe('p지우');
  expect(personNamed('Ann')?.profile).toBe('homework');
  expect([personNamed('Ann', 'bold-owl-11'), personNamed('Ben', code), personNamed(' ', code)]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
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
  switchTo(personNamed('Ann', code));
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

test.each([
  ['has ended', new RefusedByServer('no such learner'), ['rejoin', 'join']],
  ['can’t be reached', new Error('offline'), ['rejoin']],
])('a learner gets back to their work if the class %s', async (_, error, routes) => {
  const post = vi.fn<(route: string) => Promise<never>>().mockRejectedValue(error);
  const arrival = await joinAgain(post, learner('Ann'), 'en');
  expect(arrival).toEqual({ person: learner('Ann'), path: '' });
  expect(post.mock.calls.map(([route]) => route)).toEqual(routes);
});
