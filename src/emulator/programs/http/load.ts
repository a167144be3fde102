import { utf8Length, type Process } from '../../host/index.ts';
import { Channel, limits, listLength, OverLimit, type Co, type Micros } from '../../sim/index.ts';
import { headOf } from '../../text/http.ts';
import { sendRequest, type Address, type Answer } from './client.ts';

/** One request of a load test. */
export interface Result {
  readonly took: Micros;
  readonly answer: Answer;
  /** Bytes of the answer's body, and of the whole answer. */
  readonly size: number;
  readonly transferred: number;
}

interface Load {
  readonly address: Address;
  readonly requests: number;
  /** The number of requests that are sent at the same time. */
  readonly together: number;
  /** Whether connections are used again. */
  readonly keepAlive?: boolean;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
  /** The time at which to stop, even if requests are left. */
  readonly until?: Micros;
}

/** Sends requests, `together` at a time, by default each over its own connection, and calls `tell` for each. */
export function* sendAll(
  self: Process,
  load: Load,
  tell: (shots: readonly Result[]) => Co<boolean>,
): Co<readonly Result[]> {
  const { address, requests, together, method, headers, body } = load;
  const done = new Channel<Result | undefined>();
  let begun = 0;
  function* shooter(): Co<void> {
    while (begun < requests && self.clock.now < (load.until ?? Infinity)) {
      begun++;
      const start = self.clock.now;
      const answer = yield* sendRequest(
        self,
        address,
        { method, headers, ...(body === undefined ? {} : { body }) },
        undefined,
        load.keepAlive ?? false,
      );
      const [size, head] =
        typeof answer === 'object' ? [utf8Length(answer.text), headOf(answer.response, answer.text)] : [0, ''];
      done.push({ took: self.clock.now - start, answer, size, transferred: size + head.length });
    }
    done.push(undefined);
  }
  const workers = Math.min(together, requests);
  if (workers > limits.requests) throw new OverLimit('requests');
  const ends = Array.from({ length: workers }, () => self.thread(shooter()));
  const shots: Result[] = [];
  try {
    for (let working = workers; working > 0;) {
      const shot = yield* done.receive();
      if (!shot) working--;
      else {
        listLength(shots.push(shot));
        if (!(yield* tell(shots))) break;
      }
    }
  } finally {
    for (const end of ends) end();
  }
  return shots;
}

/** A percentile of sorted values. */
export const percentile = (sorted: readonly number[], percent: number): number =>
  sorted[Math.min(sorted.length - 1, Math.floor((sorted.length * percent) / 100))] ?? 0;

export const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / Math.max(1, values.length);
