import { ApiError } from '../../api/index.ts';
import type { Container } from './container.ts';

/** The containers of one host, newest last. */
export class ContainerStore {
  readonly #all = new Map<string, Container>();
  readonly #byTask = new Map<string, Container>();
  /** IDs of containers that may have changed since the set was emptied. */
  readonly touched = new Set<string>();

  get all(): readonly Container[] {
    return [...this.#all.values()];
  }

  add(container: Container): void {
    this.#all.set(container.id, container);
    if (container.task) this.#byTask.set(container.task.taskId, container);
    const touch = (): void => void this.touched.add(container.id);
    touch();
    container.changed.subscribe(touch);
  }

  delete(container: Container): void {
    this.#all.delete(container.id);
    if (container.task) this.#byTask.delete(container.task.taskId);
    this.touched.add(container.id);
  }

  /** The container with exactly this ID. */
  byId(id: string): Container | undefined {
    return this.#all.get(id);
  }

  ofTask(taskId: string): Container | undefined {
    return this.#byTask.get(taskId);
  }

  named(name: string): Container | undefined {
    return this.all.find((container) => container.name === name);
  }

  /** Finds a container by full ID, name, or unique beginning of an ID. */
  find(text: string): Container | undefined {
    const exact = this.#all.get(text) ?? this.named(text.replace(/^\//, ''));
    if (exact) return exact;
    const matches = text === '' ? [] : this.all.filter((container) => container.id.startsWith(text));
    if (matches.length > 1) throw new ApiError(400, `multiple IDs found with provided prefix: ${text}`);
    return matches[0];
  }

  /** The same as `find`, but throws ApiError 404 `No such container: x`. */
  get(text: string): Container {
    const container = this.find(text);
    if (!container) throw new ApiError(404, `No such container: ${text}`);
    return container;
  }

  /**
   * The same as `get`, for a container that another one refers to. Throws ApiError 400, because clients take 404 for a
   * missing image.
   */
  needed(text: string): Container {
    const container = this.find(text);
    if (container) return container;
    throw new ApiError(400, text === '' ? 'invalid name or ID supplied: ""' : `No such container: ${text}`);
  }
}
