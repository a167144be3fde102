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
      const answer = this.DoRequest({}, `${site}/mod/scorm/datamodel.php`, `a=7&scoid=${activity}${fields.join('')}`);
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
