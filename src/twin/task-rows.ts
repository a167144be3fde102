import type { TaskSpec } from '../lab/rules/spec-defaults.ts';
import { hostName, type ImportedNode } from './hosts.ts';
import { plain, text, type Objects } from './objects.ts';

/** A row of `docker service ps`. */
export interface TaskRow {
  readonly id: string;
  /** 0 for the tasks of global services, and for the first task of a job. */
  readonly slot: number;
  /** Undefined while the task waits for a node. */
  readonly node: ImportedNode | undefined;
  readonly state: string;
  /** Whether the swarm wants it to run, now or after a delay. */
  readonly isWanted: boolean;
  /** Whether it reached its state less than a minute ago. */
  readonly isRecent: boolean;
  readonly image: string;
  readonly error: string;
  /** Its spec as the swarm stores it, if the description has that. */
  readonly spec: TaskSpec | undefined;
}

/** The tasks of one slot, or of one node if the service is global. The latest comes first. */
export type History = readonly [TaskRow, ...TaskRow[]];

/** The task histories of each service, by its name. Tasks are named `web.1`, or `agent.` followed by the node's ID. */
export function historiesOf({ task, taskSpec }: Objects, nodes: readonly ImportedNode[]): Map<string, History[]> {
  const specs = new Map(taskSpec.map(({ Task, Spec }) => [text(Task), plain(Spec) as unknown as TaskSpec]));
  const hosts = new Map(nodes.map((node) => [node.host.name, node]));
  const services = new Map<string, Map<string, TaskRow[]>>();
  for (const { ID, Name, Node, Image, CurrentState, DesiredState, Error: error } of task) {
    const [, service, place = ''] = /^(?:\s*\\_ )?(.+)\.([^.]*)$/.exec(text(Name)) ?? [];
    if (service === undefined) continue;
    const [, state = 'running', since = ''] = /^(\w+) ?(.*)/.exec(text(CurrentState).toLowerCase()) ?? [];
    const slot = /^\d{1,9}$/.test(place) ? Number(place) : 0;
    const row = {
      id: text(ID),
      slot,
      node: hosts.get(hostName(text(Node))),
      state,
      isWanted: !/^(shutdown|remove|orphaned)$/i.test(text(DesiredState)),
      isRecent: since.includes('second'),
      image: text(Image),
      error: text(error).replace(/^"(.*)"$/s, '$1'),
      spec: specs.get(text(ID)),
    };
    const places = services.get(service) ?? new Map<string, TaskRow[]>();
    const rows = places.get(place) ?? [];
    rows.push(row);
    services.set(service, places.set(place, rows));
  }
  return new Map([...services].map(([name, places]) => [name, [...places.values()] as unknown as History[]]));
}
