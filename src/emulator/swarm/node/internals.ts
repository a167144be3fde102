import type { Agent } from '../agent/agent.ts';
import type { Dispatcher } from '../dispatcher/dispatcher.ts';
import type { Starts } from '../orchestrator/starts.ts';
import type { Raft } from '../raft/raft.ts';
import type { Choices } from '../scheduler/choice.ts';
import type { NodeDisk } from './disk.ts';
import type { JoinRecord } from './joining.ts';

/** The parts of a node that no API shows. They're for drawing it, so only read them. */
export interface Internals {
  /** Undefined outside a swarm. It's there while the node is stopped too. */
  readonly disk: NodeDisk | undefined;
  /** Its latest attempt to join, until it leaves that swarm or creates one. */
  readonly join: JoinRecord | undefined;
  /** Undefined unless it's running as a node. */
  readonly agent: Pick<Agent, 'manager' | 'answeredAt'> | undefined;
  /** What its scheduler has decided. Undefined unless it leads. */
  readonly choices: Choices | undefined;
  /** Undefined unless it's running as a manager. */
  readonly raft: Raft | undefined;
  /** Both are undefined unless it leads. */
  readonly dispatcher: Dispatcher | undefined;
  readonly starts: Starts | undefined;
}
