/** Ends a command with a message on stderr and an exit status. An empty message prints nothing. */
export class Failure extends Error {
  readonly exit: number;

  /**
   * @param message for stderr, without the newline
   * @param exit exit status, 1–255
   */
  constructor(message: string, exit = 1) {
    super(message);
    this.exit = exit;
  }
}

/** An error answer of the engine. */
export class DaemonError extends Failure {
  readonly status: number;
  /** The engine's message without the client's prefix. */
  readonly reason: string;

  constructor(status: number, reason: string) {
    super(`Error response from daemon: ${reason.trim()}`);
    this.status = status;
    this.reason = reason.trim();
  }
}

/** The message of any thrown value. */
export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
