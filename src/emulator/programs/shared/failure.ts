/** An error that ends a program: printed as `name: message`. */
export class Failure extends Error {
  readonly status: number;

  constructor(message: string, status = 1) {
    super(message);
    this.status = status;
  }
}

/** Refuses something that the real program can do: `du: option --inodes is not emulated by Swarmbox.` */
export class NotEmulated extends Failure {
  /** @param instead a sentence that says what to use instead */
  constructor(what: string, instead?: string, status = 1) {
    super(`${what} is not emulated by Swarmbox.${instead === undefined ? '' : ` ${instead}`}`, status);
  }
}

/** Ends a program with exactly this text: on standard output if the status is 0, and otherwise on standard error. */
export class Exit extends Failure {}
