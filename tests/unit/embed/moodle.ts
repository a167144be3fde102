import type { Scorm } from '../../../src/embed/scorm/api.ts';

/*
 * A model of how Moodle stores and grades SCORM 1.2 activities, after `CollectData` in mod/scorm/datamodels/scorm_12.js,
 * `DoRequest` in mod/scorm/request.js and `scorm_grade_user_attempt` in mod/scorm/locallib.php.
 */

type Values = Record<string, string>;

export const site = 'https://school.example/moodle';
const signInForm = '<!DOCTYPE html>';

const vocabularies: Readonly<Record<string, RegExp>> = {
  'cmi.core.lesson_status': /^(passed|completed|failed|incomplete|browsed)$/,
  'cmi.core.exit': /^(time-out|suspend|logout|)$/,
};

/** As much of a synchronous `XMLHttpRequest` as a package uses. */
const requestsTo = (page: () => { load: (url: string) => string }) =>
  class {
    readonly status = 200;
    responseText = '';
    #url = '';

    open(_method: string, url: string): void {
      this.#url = url;
    }

    send(): void {
      this.responseText = page().load(this.#url);
    }
  };

/** Moodle's player in one tab. It stays loaded while the learner moves between a package's activities. */
export class MoodlePage {
  readonly #server: Moodle;
  readonly #signIn: number;
  /** What the page believes the server has, by activity. */
  readonly #sent: Record<string, Values>;
  /** Browsers refuse synchronous requests from a page that is being closed. */
  isClosing = false;
  /** From the first move to another activity, it tries no other kind of request. */
  #prefersBeacons = false;
  API!: Scorm;
  readonly navigation = new EventTarget();
  readonly M = { mod_scorm: {} };

  constructor(server: Moodle) {
    this.#server = server;
    this.#signIn = server.signIn;
    this.#sent = structuredClone(server.stored);
  }

  DoRequest = (request: { responseURL?: string }, url: string, form: string, allowsBeacon = true): unknown => {
    const send = (): unknown => {
      const answer = this.#server.receive(form, this.#signIn);
      request.responseURL = answer === signInForm ? `${site}/login/index.php` : url;
      return answer;
    };
    const answer = !this.isClosing && !(allowsBeacon && this.#prefersBeacons) && send();
    if (answer !== false || !allowsBeacon) return answer;
    // A beacon has no answer, and counts as a success.
    send();
    return 'true\n0';
  };

  readonly XMLHttpRequest = requestsTo(() => this);

  /** The page at an address. Throws if there's no answer. */
  load(url: string): string {
    if (this.isClosing) throw new Error('NetworkError');
    return this.#server.page(new URL(url));
  }

  fetch = (url: string): Promise<void> => Promise.resolve(this.#server.request(url));

  launch(activity: string): this {
    this.#prefersBeacons = this.API !== undefined;
    const sent = (this.#sent[activity] ??= {});
    const current: Values = { 'cmi.core.lesson_status': 'not attempted', ...sent };
    const commit = (): string => {
      const changes = Object.entries(current).filter(
        ([name, value]) => sent[name] !== value && name !== 'cmi.core.session_time',
      );
      // They count as sent, whether or not they arrive.
      Object.assign(sent, current);
      const fields = changes.map(([name, value]) => `&${name.replaceAll('.', '__')}=${encodeURIComponent(value)}`);
      const answer = this.DoRequest(
        {},
        `${site}/mod/scorm/datamodel.php`,
        `a=7&attempt=1&scoid=${activity}${fields.join('')}`,
      );
      this.#server.request(`${site}/mod/scorm/prereqs.php`);
      return String(answer === 'true\n0');
    };
    this.API = {
      LMSInitialize: () => 'true',
      LMSGetValue: (name) => (name === 'cmi.core.student_id' ? this.#server.learner : (current[name] ?? '')),
      LMSSetValue: (name, value) => {
        const isScore = name.startsWith('cmi.core.score.');
        const isValid = isScore
          ? Number(value) >= 0 && Number(value) <= 100
          : vocabularies[name]?.test(value) !== false;
        if (isValid) current[name] = isScore ? String(Number(value)) : value;
        return String(isValid);
      },
      LMSCommit: commit,
      LMSFinish: commit,
    };
    return this;
  }
}

/** The server, with one learner's record. */
export class Moodle {
  readonly learner: string;
  /** What the server has, by activity. */
  readonly stored: Record<string, Values> = {};
  /** Decides for each request whether it reaches the server. */
  connects = (): boolean => true;
  /** Counts the learner's sign-ins. A page from an earlier one can never save again. */
  signIn = 1;
  isSignedIn = true;
  /** Where the next sign-in leads: the last address that was refused. */
  returnAddress: string | undefined;

  /** The activity's setting "Disable preview mode". */
  hidesPreview = false;
  /** How often the player was loaded in a way that may begin a new attempt. */
  newAttempts = 0;
  /** The learner's latest. */
  attempt = 1;

  constructor(learner = 'mina') {
    this.learner = learner;
  }

  /** Opens an activity in a new page. */
  launch(activity: string): MoodlePage {
    return new MoodlePage(this).launch(activity);
  }

  request(url: string): void {
    if (!this.isSignedIn) this.returnAddress = url;
  }

  /** After view.php, player.php and datamodels/scorm_12.php in mod/scorm. */
  page({ href, pathname, searchParams }: URL): string {
    if (!this.connects()) throw new Error('NetworkError');
    this.request(href);
    if (!this.isSignedIn) return signInForm;
    if (pathname.endsWith('/view.php'))
      return this.hidesPreview ? '<button name="mode" value="normal">' : '<button name="mode" id="b" value="browse">';
    if (this.hidesPreview || searchParams.get('mode') !== 'browse') this.newAttempts++;
    const records = Object.entries(this.stored).map(([activity, values]) => [
      activity,
      { 'cmi.core.student_id': this.learner, 'cmi.core.student_name': 'Kim}, "M");', ...values },
    ]);
    const first = [Object.fromEntries(records), {}, {}, '^.{0,255}$', '^.{0,4096}$', false, '0', '7', site, 'key'];
    const all = [...first, searchParams.get('scoid'), this.attempt, 'browse', '', '', false, true, '0'];
    const call = `M.scorm_api.init(Y, ${all.map((each) => JSON.stringify(each)).join(', ')});`;
    return `<script>\nM.util.js_pending('a'); Y.on('domready', function() { ${call}\n M.util.js_complete('a'); });</script>`;
  }

  /** Returns the answer's text, an error's HTTP status, or false if there is no answer. */
  receive(form: string, signIn: number): string | number | false {
    if (!this.connects()) return false;
    this.request(`${site}/mod/scorm/datamodel.php`);
    if (!this.isSignedIn) return signInForm;
    if (signIn !== this.signIn) return '';
    const activity = new URLSearchParams(form).get('scoid')!;
    for (const [field, value] of new URLSearchParams(form))
      if (field.startsWith('cmi')) (this.stored[activity] ??= {})[field.replaceAll('__', '.')] = value;
    return 'true\n0';
  }

  /** The package's grade under each grading method. */
  get grades(): Record<'learningObjects' | 'highest' | 'average' | 'sum', number> {
    const activities = Object.values(this.stored);
    const scores = activities.map((values) => Number(values['cmi.core.score.raw'])).filter((score) => score > 0);
    const sum = scores.reduce((total, score) => total + score, 0);
    return {
      learningObjects: activities.filter((values) =>
        /^(completed|passed)$/.test(values['cmi.core.lesson_status'] ?? ''),
      ).length,
      highest: Math.max(0, ...scores),
      average: sum / Math.max(1, scores.length),
      sum,
    };
  }
}
