import type { Dispatcher } from '../dispatcher/dispatcher.ts';
import type { Starts } from '../orchestrator/starts.ts';
import type { Raft } from '../raft/raft.ts';
import type { NodeDisk } from './disk.ts';

/** The parts of a node that no API shows. They're for drawing it, so only read them. */
export interface Internals {
  /** Undefined outside a swarm. It's there while the node is stopped too. */
  readonly disk: NodeDisk | undefined;
  /** Undefined unless it's running as a manager. */
  readonly raft: Raft | undefined;
  /** Both are undefined unless it leads. */
  readonly dispatcher: Dispatcher | undefined;
  readonly starts: Starts | undefined;
}
