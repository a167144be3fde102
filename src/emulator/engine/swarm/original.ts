import type { NodeDescription, Platform, TaskSpec } from '../../api/index.ts';
import type { TreeSource } from '../../host/index.ts';
import type { Task } from '../../swarm/objects.ts';

/** How a task of an imported swarm runs in the lab. */
export interface TaskPlan {
  /** The spec of its container, without whatever the lab's hosts lack. */
  readonly spec: TaskSpec;
  /** Programs that are added to the image. */
  readonly programs?: TreeSource;
  /** The errors with which the task is rejected, or its container fails to start. */
  readonly rejection?: string;
  readonly startError?: string;
}

/** What the engine of an imported node knows about the original swarm. */
export interface Original {
  readonly describe: (own: NodeDescription) => NodeDescription;
  /** The platforms that an image supports. */
  readonly platformsOf: (repository: string, tag: string) => readonly Platform[];
  readonly plan: (task: Task) => TaskPlan;
}
