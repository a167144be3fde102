import type { Scorm } from './api.ts';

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
  DoRequest: (request: unknown, url: string, form: string, allowsBeacon?: boolean) => unknown;
}

export const isMoodle = (page: Partial<MoodleWindow>): page is MoodleWindow =>
  page.M?.mod_scorm !== undefined && typeof page.DoRequest === 'function';

/** Moodle's API, with commits that wait for the server's answer and repeat every value that it hasn't confirmed. */
export function moodleApi(page: MoodleWindow): Scorm {
  const { API: api } = page;
  const unconfirmed = new Map<string, string>();

  function send(call: () => string, allowsBeacon: boolean): string {
    const { DoRequest: original } = page;
    const fields = [...unconfirmed].map(
      ([name, value]) => `${name.replaceAll('.', '__')}=${encodeURIComponent(value)}`,
    );
    // Moodle's own fields come last, so that they win.
    page.DoRequest = (request, url, form) => original(request, url, [...fields, form].join('&'), allowsBeacon);
    try {
      return call();
    } finally {
      page.DoRequest = original;
    }
  }

  return {
    confirmsCommits: true,
    LMSInitialize: () => api.LMSInitialize(''),
    LMSGetValue: (name) => api.LMSGetValue(name),
    LMSSetValue: (name, value) => {
      const answer = api.LMSSetValue(name, value);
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
