/* Errors that end running commands early. Each is caught by the construct that it ends. */

/** `exit`, or a failure under `set -e`: ends the shell process. */
export class Exit extends Error {
  readonly status: number;

  constructor(status: number) {
    super('exit');
    this.status = status;
  }
}

/** `return`: ends the function or sourced file. */
export class Return extends Error {
  readonly status: number;

  constructor(status: number) {
    super('return');
    this.status = status;
  }
}

/** `break n` and `continue n`: ends or continues the nth enclosing loop. */
export class Leave extends Error {
  readonly kind: 'break' | 'continue';
  levels: number;

  constructor(kind: 'break' | 'continue', levels: number) {
    super(kind);
    this.kind = kind;
    this.levels = levels;
  }
}

/**
 * An error of the shell itself, with the text after `bash: `. It normally ends the current command; a `fatal` one (an unset
 * variable under `set -u`, `${x:?}`) ends a script, or the whole line at a prompt.
 */
export class ShellError extends Error {
  readonly status: number;
  readonly fatal: boolean;

  constructor(message: string, status = 1, fatal = false) {
    super(message);
    this.status = status;
    this.fatal = fatal;
  }
}

export const notEmulated = (what: string): ShellError => new ShellError(`${what} is not emulated by Swarmbox.`, 2);
