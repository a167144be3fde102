import type { TaskHistory, UpdateHistory } from '../../../../client/history/types.ts';
import type { ServiceView } from '../../../../lab/index.ts';
import type { Scene } from '../diagram.ts';
import type { Axis, Words } from './axis.ts';
import type { Episode } from './episodes.ts';

/** One episode of one service. Its `history` has only what concerns that service. */
export interface HistoryScene extends Scene {
  readonly service: string;
  /** Undefined if it has been removed. */
  readonly present: ServiceView | undefined;
  readonly episode: Episode;
  readonly axis: Axis;
  /** The service's tasks and updates, as far as they're on the axis. */
  readonly tasks: readonly Readonly<TaskHistory>[];
  readonly updates: readonly Readonly<UpdateHistory>[];
  readonly w: Words;
}

export const taskName = ({ task }: Pick<TaskHistory, 'task'>): string =>
  task.slot > 0 ? `${task.serviceName}.${task.slot}` : task.serviceName;

export const shortHost = ({ hosts }: Scene, host: string): string =>
  host.slice(hosts.find(({ name }) => name === host)?.prefix.length ?? 0);
