import type { History } from '../../../client/history/types.ts';
import type { TaskView, View } from '../../../lab/index.ts';
import { imageName } from '../map/model/services.ts';
import type { Thing } from '../map/model/things.ts';

export interface Entry {
  readonly thing: Thing;
  /** As Docker prints it. A task's is that of its slot, such as `web.3`. */
  readonly name: string;
  /** Where a task, a container or a volume is. */
  readonly host?: string | undefined;
}

/** Sample outputs shorten IDs to this length. */
const shortestId = 5;

function append<T>(lists: Map<string, T[]>, key: string, item: T): void {
  if (!lists.get(key)?.push(item)) lists.set(key, [item]);
}

/** A lab's things by their names and IDs. */
export class Directory {
  readonly view: View;
  readonly #byName = new Map<string, Entry[]>();
  readonly #byId = new Map<string, (readonly [id: string, entry: Entry])[]>();
  readonly #slots = new Map<string, TaskView[]>();
  readonly #images = new Set<string>();

  /** @param past includes tasks that the swarm has forgotten */
  constructor(view: View, past: History['tasks'] = []) {
    this.view = view;
    const { swarm, hosts, containers } = view;
    for (const { name, volumes, networks, swarm: membership } of Object.values(hosts)) {
      this.#addNamed('node', name, membership.nodeId);
      for (const network of networks) this.#addNamed('network', network.name, network.id);
      for (const key of volumes)
        append(this.#byName, key, { thing: { kind: 'volume', key, host: name }, name: key, host: name });
    }
    for (const { id, hostname } of Object.values(swarm?.nodes ?? {})) this.#addNamed('node', hostname, id);
    for (const kind of ['service', 'network', 'secret', 'config'] as const)
      for (const { id, name } of Object.values<{ id: string; name: string }>(swarm?.[`${kind}s`] ?? {}))
        this.#addNamed(kind, name, id);
    const tasks = { ...Object.fromEntries(past.map(({ task }) => [task.id, task])), ...swarm?.tasks };
    for (const task of Object.values(tasks).sort((a, b) => b.createdAt - a.createdAt)) this.#addTask(task);
    for (const { id, name, host, taskId, image } of Object.values(containers)) {
      const entry: Entry = taskId
        ? { thing: { kind: 'task', key: taskId }, name: name.replace(`.${taskId}`, ''), host }
        : { thing: { kind: 'container', key: id }, name, host };
      this.#addId(id, entry);
      if (taskId) this.#addId(taskId, entry);
      else append(this.#byName, name, entry);
      this.#images.add(imageName(image));
    }
  }

  /** The only thing whose ID begins with a text. A task also has the ID of its container. */
  withId(prefix: string): Entry | undefined {
    const found = this.#byId.get(prefix.slice(0, shortestId))?.filter(([id]) => id.startsWith(prefix));
    return found?.length === 1 ? found[0]![1] : undefined;
  }

  /** Everything but tasks. */
  named(name: string): readonly Entry[] {
    return this.#byName.get(name) ?? [];
  }

  /** The tasks that have had a name such as `web.3`, newest first. */
  tasksNamed(name: string): readonly TaskView[] {
    return this.#slots.get(name) ?? [];
  }

  hostOf({ nodeId }: TaskView): string | undefined {
    return this.view.swarm?.nodes[nodeId]?.hostname;
  }

  /** @param name with its tag */
  isImage(name: string): boolean {
    return this.#images.has(name);
  }

  #addTask(task: TaskView): void {
    const name = `${task.serviceName}.${task.slot || task.nodeId}`;
    const entry: Entry = { thing: { kind: 'task', key: task.id }, name, host: this.hostOf(task) };
    this.#addId(task.id, entry);
    this.#addId(task.containerId ?? '', entry);
    append(this.#slots, name, task);
    this.#images.add(imageName(task.image));
  }

  #addNamed(kind: Thing['kind'], name: string, id: string): void {
    const entry = { thing: { kind, key: name }, name };
    this.#addId(id, entry);
    if (!this.named(name).some(({ thing }) => thing.kind === kind)) append(this.#byName, name, entry);
  }

  #addId(id: string, entry: Entry): void {
    const start = id.slice(0, shortestId);
    if (id !== '' && !this.#byId.get(start)?.some(([known]) => known === id)) append(this.#byId, start, [id, entry]);
  }
}
