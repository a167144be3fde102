import { second, type Micros } from '../../../../emulator/sim/time.ts';
import type { Input, View } from '../../../../lab/index.ts';
import type { Incident } from '../incident.ts';

/* A repair that isn't in the files lasts only until the next deployment, so the review tries that in a copy of the lab. */

/** A deployment may restart tasks, so requests may fail for this long without a fault. */
const settlingTime = 120 * second;
const watchedTime = 20 * second;
/** A deployment that only drops a constraint leaves the tasks where they are, until something replaces them. */
const replaceTasks = 'docker service ls -q | xargs -n 1 docker service update -d --force';

export interface Redeployment {
  /** As the review quotes it. */
  readonly command: string;
  readonly input: Extract<Input, { type: 'exec' }>;
  readonly at: Micros;
  /** When it's judged, and the next one begins. */
  readonly until: Micros;
}

/** The deployment of the application, and then that of each other stack that caused a fault and is still there. */
export function redeploymentsOf({ deployment, faults }: Incident, start: Micros): Redeployment[] {
  const others = faults.flatMap(({ causingStack }) => causingStack ?? []);
  return [
    { command: deployment.line, condition: 'true' },
    ...others.map(({ name, file }) => ({
      command: `docker stack deploy -d -c ${file} ${name}`,
      condition: `test -f ${file} && docker stack ls --format '{{.Name}}' | grep -qx ${name}`,
    })),
  ].map(({ command, condition }, i) => ({
    command,
    input: {
      type: 'exec',
      id: `deployment ${i}`,
      host: deployment.host,
      command: `if ${condition}; then ${command} && { sleep 30; ${replaceTasks}; true; }; fi`,
    },
    at: start + i * (settlingTime + watchedTime),
    until: start + (i + 1) * (settlingTime + watchedTime),
  }));
}

/** @param view the lab at the time when the deployment is judged */
export const isStillFailing = ({ until }: Redeployment, view: View): boolean =>
  (view.traffic?.lastFailure?.at ?? 0) > until - watchedTime;
