/* The limits of grading, wherever it runs. */

/**
 * Milliseconds after which an emulator that doesn't answer, or waits for a download, is given up. That says nothing
 * about the work. One that keeps working gets as long as it needs, which the limits on events bound.
 */
export const silenceLimit = 60_000;

/** Milliseconds between two signs of life. */
export const pulse = silenceLimit / 6;

/** The most events in one replay, which is also the most that a page saves. This limit is the same on every machine. */
export const eventLimit = 5_000_000;
