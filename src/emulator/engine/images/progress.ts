import { Channel, type Co } from '../../sim/index.ts';
import type { Scope } from '../../swarm/scope.ts';

/** A progress message of a pull or a push, as the API streams it. */
export interface Progress {
  status?: string;
  id?: string;
  progressDetail?: { current?: number; total?: number };
  aux?: unknown;
  /** Printed as it stands. */
  stream?: string;
}

export type Report = (progress: Progress) => void;

const failure = (error: unknown): unknown => {
  const message = error instanceof Error ? error.message : String(error);
  return { errorDetail: { message }, error: message };
};

/**
 * The progress of a pull, push or build as a stream for a client; a failure comes as its last item. The work ends if the
 * client hangs up, or with the daemon's `life`.
 */
export function progressOf<Item = Progress>(
  life: Scope,
  work: (report: (item: Item) => void) => Co<unknown>,
  failureOf = failure,
): Channel<unknown> {
  const out = new Channel<unknown>();
  const scope = life.child();
  let last: unknown = failure('unexpected EOF');
  scope.adopt(() => {
    if (last !== undefined) out.push(last);
    out.close();
  });
  scope.run(
    work((item) => out.push(item)),
    (outcome) => {
      last = outcome.ok ? undefined : failureOf(outcome.error);
      scope.end();
    },
  );
  out.onCancel(() => scope.end());
  return out;
}
