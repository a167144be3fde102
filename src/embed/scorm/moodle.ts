import type { Scorm } from './api.ts';
import { MoodleRecord } from './moodle-record.ts';

/*
 * Moodle's API loses results without saying so. It sends each change once, whether or not it arrives (`CollectData` in
 * mod/scorm/datamodels/scorm_12.js). And if a request fails, it sends a beacon, which has no answer, and reports success
 * (`DoRequest` in mod/scorm/request.js). SCORM has no call that would reveal either, so we adjust Moodle's requests, but
 * only for the duration of our own calls.
 */

/** The window of Moodle's player. */
interface MoodleWindow {
  readonly API: Scorm;
  readonly M: { readonly mod_scorm: unknown };
  /** Older browsers lack the Navigation API. */
  readonly navigation?: {
    addEventListener: (type: 'navigate', listener: (event: { destination: { url: string } }) => void) => void;
  };
  readonly fetch: (url: string, options: RequestInit) => Promise<unknown>;
  readonly XMLHttpRequest: new () => Pick<XMLHttpRequest, 'open' | 'send' | 'status' | 'responseText'>;
  DoRequest: (request: { readonly responseURL?: string }, url: string, form: string, allowsBeacon?: boolean) => unknown;
}

export const isMoodle = (page: Partial<MoodleWindow>): page is MoodleWindow =>
  page.M?.mod_scorm !== undefined && typeof page.DoRequest === 'function';

/** The player's address for the activity that a request to datamodel.php is about. */
function playerAddress(url: string, form: string): string {
  const fields = new URLSearchParams(form);
  return new URL(`player.php?a=${fields.get('a')}&scoid=${fields.get('scoid')}`, url).href;
}

/** The values that another computer may have improved. */
const shared = ['cmi.suspend_data', 'cmi.core.score.raw', 'cmi.core.lesson_status'];

/** Moodle's API, with commits that wait for the server's answer and repeat every value that it hasn't confirmed. */
export function moodleApi(page: MoodleWindow): Scorm {
  const { API: api } = page;
  const unconfirmed = new Map<string, string>();
  let signInAddress: string | undefined;
  let player: string | undefined;
  /** The address and the fields of the latest request. */
  let sent: readonly [url: string, form: string] | undefined;
  /** What the server had at the last reload, unless it has been set since. */
  const reloaded = new Map<string, string>();
  const record = new MoodleRecord((url) => {
    // Like Moodle's own commits, it waits for the answer.
    const request = new page.XMLHttpRequest();
    request.open('GET', url, false);
    request.send();
    if (request.status >= 500) throw new Error('unavailable');
    return request.responseText;
  });

  /** A sign-in in any tab leads to the last address that Moodle refused. */
  function returnTo(address: string): void {
    page.fetch(address, { redirect: 'manual', keepalive: true }).catch(() => undefined);
  }

  // Moodle checks the sign-in every 30 seconds, so it may notice first and leave the page.
  page.navigation?.addEventListener('navigate', ({ destination }) => {
    if (!player || destination.url !== new URL('../../login/index.php', player).href) return;
    signInAddress = player;
    returnTo(player);
  });

  function send(call: () => string, allowsBeacon: boolean): string {
    if (signInAddress) return 'false';
    const { DoRequest: original } = page;
    const fields = [...unconfirmed].map(
      ([name, value]) => `${name.replaceAll('.', '__')}=${encodeURIComponent(value)}`,
    );
    page.DoRequest = (request, url, form) => {
      player = playerAddress(url, form);
      sent = [url, form];
      // Moodle's own fields come last, so that they win.
      const answer = original(request, url, [...fields, form].join('&'), allowsBeacon);
      const isSignedOut = request.responseURL?.startsWith(new URL('../../login/', url).href);
      // The answer is empty if the page's `sesskey` is from an earlier sign-in.
      if (!isSignedOut && answer !== '') return answer;
      signInAddress = player;
      if (isSignedOut) returnTo(player);
      // Otherwise Moodle goes on to request its table of contents, whose address would then be the last.
      throw new Error('signed out');
    };
    try {
      return call();
    } catch {
      return 'false';
    } finally {
      page.DoRequest = original;
    }
  }

  function reload(): boolean {
    // Only a request tells which activity and attempt this is. Nothing has been set yet, so it changes nothing.
    if (!sent) send(() => api.LMSCommit(''), false);
    if (!sent || signInAddress) return false;
    try {
      const values = record.read(...sent);
      if (values?.['cmi.core.student_id'] !== api.LMSGetValue('cmi.core.student_id')) return false;
      for (const name of shared) {
        unconfirmed.delete(name);
        if (values[name]) reloaded.set(name, values[name]);
      }
      return true;
    } catch {
      return false;
    }
  }

  return {
    reload,
    confirmsCommits: true,
    get signInAddress() {
      return signInAddress;
    },
    LMSInitialize: () => api.LMSInitialize(''),
    LMSGetValue: (name) => reloaded.get(name) ?? api.LMSGetValue(name),
    LMSSetValue: (name, value) => {
      // With "Auto-commit" on, Moodle would send the value by itself.
      if (signInAddress) return 'false';
      const answer = api.LMSSetValue(name, value);
      if (answer === 'true') reloaded.delete(name);
      // Moodle stores only the total time, which it works out itself.
      if (answer === 'true' && name !== 'cmi.core.session_time') unconfirmed.set(name, value);
      return answer;
    },
    LMSCommit: () => {
      const answer = send(() => api.LMSCommit(''), false);
      if (answer === 'true') unconfirmed.clear();
      return answer;
    },
    // A page that is being closed may send nothing but beacons.
    LMSFinish: () => send(() => api.LMSFinish(''), true),
  };
}
