/** The rules that solutions in older scripts may rely on, each with the minor version of the emulator that ended it. */
export const olderRules = {
  /** A unit doesn't retry a failed start, and restarts to reload. So `docker ps` started a failed engine. */
  'units are lenient': 4,
  'indexer never slows down': 5,
  /** Learners picked their rows from the output of `pg_dump` with `grep`. */
  'dumps are lists of INSERTs': 6,
  /** Containers start and run where a real engine would refuse them, or end them. */
  'containers are lenient': 7,
  /** Databases and web servers don't check who may log in, or read a file. */
  'servers are lenient': 7,
  /** So an update of a service stranded its pending tasks at once. */
  'every commit starts a scheduling round': 8,
  'a new ingress network reaches every node': 8,
  "a task's container can be connected to any attachable network": 8,
  /** So a service started whatever its `mem_limit`, `logging` or `ipv4_address`. */
  'Compose passes on only the common keys': 8,
  'a loop outlasts a handled Ctrl-C': 8,
  /** So a change of labels or replicas never replaced a task. */
  'an update keeps the order of mounts': 9,
  'the mesh takes in every task': 9,
  "a web app ignores its image's port": 9,
} as const;

export type OlderRule = keyof typeof olderRules;
