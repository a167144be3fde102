import { afterEach, expect, test, vi } from 'vitest';
import { followProfile, switchProfile } from '../../../../src/ui/storage/course-storage.ts';
import { newBrowser, restoreBrowser } from '../../client/browser-storage.ts';

afterEach(restoreBrowser);

/** Stands in for a lesson's page that was loaded for the profile `mina`. */
function loadPage() {
  newBrowser();
  switchProfile('mina');
  const [events, replace] = [new EventTarget(), vi.fn()];
  vi.stubGlobal('document', { documentElement: { dataset: { profile: 'mina' } } });
  vi.stubGlobal('location', { pathname: '/en/nodes/', search: '?a=1', hash: '#drain', replace });
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events));
  vi.stubGlobal('removeEventListener', events.removeEventListener.bind(events));
  const emit = (type: string, fields: object): void =>
    void events.dispatchEvent(Object.assign(new Event(type), fields));
  return { emit, replace };
}

test('a page reopens, without its fragment, if the profile was switched while its scripts were loading', () => {
  const { replace } = loadPage();
  switchProfile('jun');
  followProfile();
  expect(replace).toHaveBeenCalledExactlyOnceWith('/en/nodes/?a=1');
});

test.each([
  ['Back returns to it', 'pageshow', { persisted: true }],
  ['another tab writes the profile', 'storage', { key: 'swarmbox:profile' }],
  ['another tab clears the storage', 'storage', { key: null }],
])('a page reopens when %s, but only after a switch', (_, type, fields) => {
  const { emit, replace } = loadPage();
  followProfile();
  emit(type, fields);
  expect(replace).not.toHaveBeenCalled();
  switchProfile('jun');
  emit(type, fields);
  expect(replace).toHaveBeenCalledOnce();
});

test('a page that has switched the profile itself is left to go on to the next page', () => {
  const { emit, replace } = loadPage();
  followProfile();
  switchProfile('jun');
  emit('storage', { key: 'swarmbox:preferences' });
  emit('pageshow', { persisted: false });
  expect(replace).not.toHaveBeenCalled();
});
