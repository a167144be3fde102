/** The bytes of a size as coreutils reads it: `512`, `10K`, `1MB`, `2GiB`, `M`. Undefined if it's no size. */
export function byteCount(text: string): number | undefined {
  const [whole, digits, unit = ' ', kind] = /^(\d*)(?:([KMGT])(i?B)?)?$/i.exec(text) ?? [];
  return whole ? Number(digits || 1) * (kind === 'B' ? 1000 : 1024) ** ' KMGT'.indexOf(unit.toUpperCase()) : undefined;
}
