import type { Control, Kinds, Node, Service, Task } from '../../emulator/swarm/index.ts';
import { Cached } from './cached.ts';
import { diff } from './patch.ts';
import { peek } from './without-waiting.ts';
import * as present from './swarm-view.ts';
import type { Patch, ServiceView, SwarmView, TaskView } from './view.ts';

type Rest = Omit<SwarmView, 'services' | 'tasks'>;
type Kind = keyof Kinds;

/** Whether a node has changed in a way that decides which tasks belong there. */
const matters = (a: Node | undefined, b: Node | undefined): boolean =>
  a?.spec !== b?.spec || a?.description !== b?.description || a?.role !== b?.role;

/**
 * Follows a swarm's store from one commit to the next, so that a change costs as much as it touches: a swarm can have
 * thousands of tasks, and each passes many states.
 */
export class SwarmChanges {
  readonly control: Control;
  readonly stop: () => void;
  readonly #services = new Map<string, Service>();
  /** The tasks of each service, by ID. */
  readonly #tasks = new Map<string, Map<string, Task>>();
  readonly #serviceViews = new Map<string, ServiceView>();
  readonly #taskViews = new Map<string, TaskView>();
  #nodes: ReadonlyMap<string, Node> = new Map();
  #rest: Rest;
  readonly #nodesView = new Cached(present.nodesView);
  /** What has been committed since the last call, each object with its latest version. */
  #news = new Map<string, { readonly kind: Kind; readonly after: Kinds[Kind] | undefined }>();

  /** @param view of the swarm as it is now */
  constructor(control: Control, view: SwarmView) {
    this.control = control;
    const { services, tasks, ...rest } = view;
    this.#rest = rest;
    for (const each of Object.values(services)) this.#serviceViews.set(each.id, each);
    for (const each of Object.values(tasks)) this.#taskViews.set(each.id, each);
    for (const service of this.#list('service')) this.#services.set(service.id, service);
    for (const task of this.#list('task')) this.#place(task.id, task);
    this.#nodes = new Map(this.#list('node').map((node) => [node.id, node]));
    this.stop = control.watch(({ kind, before, after }) => {
      const { id } = (after ?? before)!;
      if (kind !== 'node') this.#news.set(id, { kind, after: after as Kinds[Kind] | undefined });
    });
  }

  get rest(): Rest {
    return this.#rest;
  }

  /** The whole view, as of the last call of `patches`. */
  get view(): SwarmView {
    return {
      ...this.#rest,
      services: Object.fromEntries(this.#serviceViews),
      tasks: Object.fromEntries(this.#taskViews),
    };
  }

  #list<K extends Kind>(kind: K): readonly Kinds[K][] {
    return peek(this.control.list(kind)) ?? [];
  }

  /** Notes a task's latest version. */
  #place(id: string, task: Task | undefined, serviceId = task?.serviceId ?? ''): void {
    const tasks = this.#tasks.get(serviceId) ?? new Map<string, Task>();
    this.#tasks.set(serviceId, tasks);
    if (task) tasks.set(id, task);
    else tasks.delete(id);
  }

  /** @param nodes as the leader lists them, with the managers' reachability, which no commit contains */
  patches(nodes: readonly Node[]): Patch[] {
    const before = this.#rest;
    const nodesView = this.#nodesView.of(nodes);
    const news = this.#news;
    if (news.size === 0 && nodesView === before.nodes) return [];
    this.#news = new Map();
    const kinds = new Set([...news.values()].map(({ kind }) => kind));
    /** Services whose counts may differ, and tasks to look at. */
    const services = new Set<string>();
    const tasks = new Map<string, Task | undefined>();
    const wholly = (id: string): void => {
      for (const task of this.#tasks.get(id)?.values() ?? []) tasks.set(task.id, task);
    };

    if (nodesView !== before.nodes) {
      const now = new Map(nodes.map((node) => [node.id, node]));
      const changed = new Set(
        [...this.#nodes.keys(), ...now.keys()].filter((id) => matters(this.#nodes.get(id), now.get(id))),
      );
      this.#nodes = now;
      if (changed.size > 0)
        for (const all of this.#tasks.values())
          for (const task of all.values()) if (changed.has(task.nodeId)) tasks.set(task.id, task);
    }
    for (const [id, { kind, after }] of news) {
      if (kind === 'service') {
        const service = after as Service | undefined;
        if (
          service?.spec !== this.#services.get(id)?.spec ||
          service?.specVersion !== this.#services.get(id)?.specVersion
        )
          wholly(id);
        if (service) this.#services.set(id, service);
        else this.#services.delete(id);
        services.add(id);
      } else if (kind === 'task') {
        const task = after as Task | undefined;
        const serviceId = task?.serviceId ?? this.#taskViews.get(id)?.serviceId ?? '';
        this.#place(id, task, serviceId);
        tasks.set(id, task);
        services.add(serviceId);
      }
    }
    this.#rest = {
      ...before,
      ...(kinds.has('cluster') ? present.clusterView(this.#list('cluster')[0]!) : {}),
      leader: present.leaderOf(nodes),
      nodes: nodesView,
      ...(kinds.has('network') ? { networks: present.networksView(this.#list('network')) } : {}),
      ...(kinds.has('secret') ? { secrets: present.secretsView(this.#list('secret')) } : {}),
      ...(kinds.has('config') ? { configs: present.configsView(this.#list('config')) } : {}),
    };
    return [
      ...diff(before, this.#rest, ['swarm']),
      ...[...services].flatMap((id) => this.#service(id)),
      ...[...tasks].flatMap(([id, task]) => this.#task(id, task)),
    ];
  }

  #service(id: string): Patch[] {
    const service = this.#services.get(id);
    const view = service && present.serviceView(service, [...(this.#tasks.get(id)?.values() ?? [])]);
    return replaced(this.#serviceViews, id, view, ['swarm', 'services', id]);
  }

  #task(id: string, task: Task | undefined): Patch[] {
    const view =
      task && task.serviceId !== ''
        ? present.taskView(task, this.#services.get(task.serviceId), this.#nodes.get(task.nodeId))
        : undefined;
    return replaced(this.#taskViews, id, view, ['swarm', 'tasks', id]);
  }
}

/** Replaces one of the views, and returns how it differs. */
function replaced<V>(views: Map<string, V>, id: string, view: V | undefined, path: Patch['path']): Patch[] {
  const before = views.get(id);
  if (view) views.set(id, view);
  else views.delete(id);
  return diff(before, view, path);
}
