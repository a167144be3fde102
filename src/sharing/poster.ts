import { count, list, record, text, whole, type Read } from '../lab/script/schema.ts';

/** The most tasks that a poster shows for one host. */
export const maxPosterTasks = 12;

const task = record({
  /** Such as `web.1`. */
  name: text(200),
  /** The slot, or `G` for a global service. */
  label: text(10),
  /** The number of the service's colour. */
  colour: whole(1, 8),
  state: text(20),
});

const host = record({
  name: text(200),
  /** Such as `leader`, `ready` and `drain`. */
  states: list(text(20), 5),
  tasks: list(task, maxPosterTasks),
  /** The number of tasks that are left out. */
  more: count,
});

export const poster = list(host, 100);

/** A picture of a shared lab's hosts and tasks, which a page can show without replaying the lab. */
export type Poster = Read<typeof poster>;
