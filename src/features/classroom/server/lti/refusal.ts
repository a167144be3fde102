import type { ltiWords } from '../../words/index.ts';

export type LtiReason = keyof (typeof ltiWords)['en']['refused'];

/** A request from a browser in an LMS that the server doesn't carry out. It's answered with a page. */
export class LtiRefusal extends Error {
  readonly reason: LtiReason;

  /** @param detail for administrators, in English. It must hold no secret. */
  constructor(reason: LtiReason, detail = '') {
    super(detail);
    this.reason = reason;
  }
}
