/** Bytes of the largest Compose, stack or env file. A larger one is a mistake, and would take minutes to parse. */
export const largestSource = 1_000_000;

/** Bytes of the largest other file that a lab or the page reads. Settings are smaller, and backups aren't needed. */
export const largestFile = 5_000_000;
