import * as z from 'zod/mini';
import { count } from '../validation/read.ts';
import { list, string, whole } from '../validation/schemas.ts';

/** The most tasks that a poster shows for one host. */
export const maxPosterTasks = 12;

const task = z.object({
  /** Such as `web.1`. */
  name: string(200),
  /** The slot, or `G` for a global service. */
  label: string(10),
  /** The number of the service's colour. */
  colour: whole(1, 8),
  state: string(20),
});

const host = z.object({
  name: string(200),
  /** Such as `leader`, `ready` and `drain`. */
  states: list(string(20), 5),
  tasks: list(task, maxPosterTasks),
  /** The number of tasks that are left out. */
  more: count,
});

export const poster = list(host, 100);

/** A picture of a shared lab's hosts and tasks, which a page can show without replaying the lab. */
export type Poster = z.infer<typeof poster>;
