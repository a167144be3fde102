/** A size in GiB, or in MiB below that. */
export const sizeText = (bytes: number): string =>
  bytes >= 2 ** 30
    ? `${Math.round((bytes / 2 ** 30) * 100) / 100}\u00a0GiB`
    : `${Math.round(bytes / 2 ** 20)}\u00a0MiB`;
