/** A check as plain JSON: its kind, such as `service.running`, and its arguments, some of which may be checks themselves. */
export interface CheckCall {
  readonly kind: string;
  readonly args: readonly unknown[];
}

export const callOf = (kind: string, ...args: unknown[]): CheckCall => ({ kind, args });

export const isCall = (value: unknown): value is CheckCall =>
  typeof value === 'object' && value !== null && 'kind' in value && 'args' in value;

/** One call that holds when all of these do; undefined if there are none. */
export const allOf = (calls: readonly CheckCall[]): CheckCall | undefined =>
  calls.length > 0 ? calls.reduce((first, second) => callOf('both', first, second)) : undefined;

/** Whether the learner meets it by answering, rather than by doing something in the lab. */
export const isQuestion = ({ kind, args: [inner] }: CheckCall): boolean =>
  kind === 'ask' || (kind === 'worded' && isQuestion(inner as CheckCall));
