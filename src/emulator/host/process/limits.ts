import type { Limit, Process, Unit } from '../types.ts';

/** The resources of getrlimit(2) in the kernel's order, with Debian's defaults and their texts in /proc/PID/limits. */
export const resources: Readonly<Record<string, readonly [title: string, unit: string, soft?: number, hard?: number]>> =
  {
    cpu: ['cpu time', 'seconds'],
    fsize: ['file size', 'bytes'],
    data: ['data size', 'bytes'],
    stack: ['stack size', 'bytes', 8_388_608, -1],
    core: ['core file size', 'bytes', 0, -1],
    rss: ['resident set', 'bytes'],
    nproc: ['processes', 'processes', 15_459],
    nofile: ['open files', 'files', 1024, 524_288],
    memlock: ['locked memory', 'bytes', 517_783_552],
    as: ['address space', 'bytes'],
    locks: ['file locks', 'locks'],
    sigpending: ['pending signals', 'signals', 15_459],
    msgqueue: ['msgqueue size', 'bytes', 819_200],
    nice: ['nice priority', '', 0],
    rtprio: ['realtime priority', '', 0],
    rttime: ['realtime timeout', 'us'],
  };

function usualLimit(name: string): Limit {
  const [, , soft = -1, hard = soft] = resources[name]!;
  return [soft, hard];
}

export const limitOf = ({ limits, space }: Process, name: string): Limit =>
  limits?.[name] ?? space.limits?.[name] ?? usualLimit(name);

export const limitText = (amount: number): string => (amount < 0 ? 'unlimited' : String(amount));

/** Reads a value such as `8192`, `1M:2M` or `infinity`, as in systemd.exec(5). Undefined for any other text. */
export function parseLimit(text: string): Limit | undefined {
  const [soft = NaN, hard = soft, more] = text.split(':').map((word) => {
    const [, count, unit = ''] = /^(\d+)([KMGT]?)$/.exec(word) ?? [];
    return word === 'infinity' ? -1 : Number(count) * 1024 ** ' KMGT'.indexOf(unit);
  });
  return more === undefined && !Number.isNaN(soft + hard) ? [soft, hard] : undefined;
}

/** The limits that systemd gives a unit's process. */
export const unitLimits = (unit: Unit): Record<string, Limit> =>
  Object.fromEntries(
    Object.keys(resources).map((name) => [
      name,
      parseLimit(unit.values(`Limit${name.toUpperCase()}`).at(-1) ?? '') ?? usualLimit(name),
    ]),
  );
