/* The limits of grading, wherever it runs. */

/**
 * The most real time for one lab, in milliseconds, so that one hand-in can't hold up the others. A slow machine or a
 * stalled download can use it up too, so running out says nothing about the work.
 */
export const timeLimit = 300_000;

/** The most events in one replay, which is also the most that a page saves. This limit is the same on every machine. */
export const eventLimit = 5_000_000;
