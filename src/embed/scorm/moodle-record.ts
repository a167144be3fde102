import { jsonIn } from '../../text/json.ts';

/*
 * Reads what Moodle's server has for an activity now. SCORM has no call for that, but the player's page has the record
 * as the first argument of `M.scorm_api.init` (mod/scorm/datamodels/scorm_12.php). Loading it may begin a new attempt,
 * except in preview mode (`scorm_check_mode` in mod/scorm/lib.php), so it's only loaded where that mode is on offer.
 */

type Values = Readonly<Record<string, string>>;

/** Where the attempt's number is among the arguments. */
const attemptArgument = 11;

export class MoodleRecord {
  readonly #load: (url: string) => string;
  #hasPreview: boolean | undefined;

  /** @param load returns the page at an address, and throws if there's no answer */
  constructor(load: (url: string) => string) {
    this.#load = load;
  }

  /**
   * Undefined if Moodle doesn't show this attempt's record. Throws if there's no answer.
   * @param url the address of a request that Moodle's API has sent
   * @param form that request's fields
   */
  read(url: string, form: string): Values | undefined {
    const { a, scoid = '', attempt } = Object.fromEntries(new URLSearchParams(form));
    const load = (page: string): string => this.#load(new URL(page, url).href);
    this.#hasPreview ??= /<(button|input)[^>]* value="browse"/.test(load(`view.php?a=${a}&preventskip=1`));
    if (!this.#hasPreview) return undefined;
    const player = load(`player.php?a=${a}&scoid=${scoid}&mode=browse&display=popup`);
    // JSON has no line breaks, and the call ends at the first `);` that isn't in a string.
    const list = /M\.scorm_api\.init\(Y, ((?:[^"\n)]|"(?:[^"\\\n]|\\.)*")*)\);/.exec(player)?.[1];
    const values = jsonIn(`[${list}]`) as [Record<string, Values | undefined> | null, ...unknown[]] | undefined;
    return String(values?.[attemptArgument]) === attempt ? values?.[0]?.[scoid] : undefined;
  }
}
