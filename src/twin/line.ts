const objects =
  'for k in node service network config secret; do docker $k ls -q | grep -q . && docker $k inspect $(docker $k ls -q); done';
const tasks = "docker service ps --no-trunc --format '{{json .}}' $s";
/** `docker service inspect` fills in defaults. Only a task shows the spec as it is stored. */
const taskSpecs = `docker service ps -q -f desired-state=running $s | xargs -r docker inspect --type task -f '{"Task":{{json .ID}},"Spec":{{json .Spec}}}'`;

/** The command that describes a swarm, for a manager's shell. It only reads. */
export const twinLine = `(${objects}; for s in $(docker service ls -q); do ${tasks}; ${taskSpecs}; done)`;

/** Saves the description for its owner's eyes only, since it has the services' passwords. */
export const saveTwinLine = `(umask 077; ${twinLine} > swarm.json)`;
