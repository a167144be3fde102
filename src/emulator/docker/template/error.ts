import { Failure } from '../failure.ts';

/** An error in a `--format` template, worded as the client does. */
export class FormatError extends Failure {
  /** What the template printed before it failed. */
  readonly printed: string;

  constructor(message: string, printed: string) {
    super(`template parsing error: ${message}`);
    this.printed = printed;
  }
}
