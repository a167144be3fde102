import type { CAUSE, Cause } from '../../net/index.ts';

/* What an SSH client and its server tell each other. */

/** A client's request: a login shell, or one command, usually without a terminal. */
export interface ShellRequest {
  cols: number;
  rows: number;
  command: string | undefined;
  terminal: boolean;
  user?: string | undefined;
}

export type ToShell =
  | { open: ShellRequest; [CAUSE]?: Cause }
  | { data: string }
  | { probe: true }
  | { end: true }
  | { size: [cols: number, rows: number] }
  /** Instead of a shell: HTTP with what listens at a socket, over the rest of the connection. Answered by `ToCaller`. */
  | { socket: string };

/** Whether something listens at the socket that a client asked for. */
export type ToCaller = { listens: boolean };

export type FromShell = { stream: 'stdout' | 'stderr'; data: string } | { exit: number } | { alive: true };

export const SSH_PORT = 22;

/** The server as the journal names it. */
export const SSHD = { tag: 'sshd', unit: 'ssh.service' };
