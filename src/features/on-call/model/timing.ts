import type { TrafficView } from '../../../lab/index.ts';

/* The course of every incident, in virtual seconds. */

/** How long the users are served before the faults begin. */
export const calmSeconds = 20;

/** How long it takes from one fault to the next. */
export const secondsBetweenFaults = 35;

/** How long it takes from the last fault until the learner is paged. */
export const pagedAfterSeconds = 45;

/** How long no request may fail before an incident is resolved. */
export const healthySeconds = 30;

/** When the faults began, in microseconds since the Unix epoch. */
export const brokenAt = ({ since }: TrafficView): number => since + calmSeconds * 1_000_000;
