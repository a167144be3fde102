import type { ContentfulStatusCode } from 'hono/utils/http-status';
import type { Refusal } from '../model/protocol.ts';

const statuses: Readonly<Record<Refusal, ContentfulStatusCode>> = {
  'no such class': 404,
  'no such learner': 410,
  'door closed': 403,
  'class full': 403,
  'class ended': 409,
  'shift over': 409,
  'not allowed': 403,
  'wrong password': 403,
  'ticket used': 410,
  'name taken': 409,
  'marks differ': 409,
  'no such lesson': 404,
  'too many assignments': 403,
  'date passed': 400,
  'too long': 400,
  'deleted too soon': 400,
  'class exists': 409,
  'damaged archive': 400,
  'other host': 403,
  'not understood': 400,
  'too large': 413,
  busy: 503,
};

/** A request that the server does not carry out. */
export class Refused extends Error {
  readonly reason: Refusal;
  /** The learner was removed from a class that still exists, so the teacher may bring them back. */
  readonly isRemoved: boolean;

  constructor(reason: Refusal, { isRemoved = false } = {}) {
    super(reason);
    this.reason = reason;
    this.isRemoved = isRemoved;
  }

  get status(): ContentfulStatusCode {
    return statuses[this.reason];
  }
}
