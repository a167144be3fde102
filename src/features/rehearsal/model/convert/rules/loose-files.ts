import type { Mount, Path } from '../../../../../lab/rules/compose-project.ts';
import { isWithin } from '../../../../../lab/rules/workloads.ts';
import type { Draft, Plan } from '../plan.ts';

/*
 * A container keeps its own files through a restart, and a task doesn't. Only the running app shows which those are, and
 * DEPLOY.md lists them. But a setting that names a database's file outside all mounts is reason enough to ask now.
 */

const databaseFile = /(?<=^|=|sqlite\d?(?:\+\w+)?:|file:)(?!\/\/[^/]+\/)[\w./-]*\w\.(?:db|sqlite3?)(?=$|[?;])/g;

/** Returns the volumes that the owner has chosen to add. */
export function decideLooseFiles(
  plan: Plan,
  { name, spec, path, isJob }: Draft,
  mounts: readonly { readonly mount: Mount }[],
): { mount: Mount; at: Path }[] {
  const targets = mounts.flatMap(({ mount }) => (mount.read_only ? [] : (mount.target ?? [])));
  const settings = [
    ...Object.entries(spec.environment ?? {}).map(([key, value]) => ({ at: [...path, 'environment', key], value })),
    ...(spec.command ?? []).map((value) => ({ at: [...path, 'command'], value })),
  ];
  const folders = new Map<string | undefined, Path>();
  for (const { at, value } of isJob ? [] : settings)
    for (const [written] of value?.matchAll(databaseFile) ?? []) {
      // A bare name may well be a host's, such as `orders.db`.
      if (written === value && !written.includes('/')) continue;
      const file = written.replace(/^\/+/, '/');
      // In a URL, three slashes begin a relative path for some libraries, and an absolute one for others.
      const isAbsolute = /^(\/|\/{4})[^/.]/.test(written);
      if (isAbsolute ? targets.some((target) => isWithin(file, target)) : targets.length > 0) continue;
      folders.set((isAbsolute && file.replace(/\/[^/]*$/, '')) || undefined, at);
    }
  return [...folders].flatMap(([target, at]) => {
    const values = { name: String(at.at(-1)) };
    const choices = target === undefined ? (['disposable'] as const) : (['volume', 'disposable'] as const);
    const group = target === undefined ? 'loose-files' : 'loose-folders';
    const choice = plan.decide('loose-file', at, { id: `${name}.layer.${target ?? '.'}`, group, choices, values });
    return choice === 'volume' ? { mount: { type: 'volume', target: target! }, at } : [];
  });
}
