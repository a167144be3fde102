import { isPlain, type Plain } from '../lab/script/guards.ts';

/* Reads objects whose fields may be missing or of another type. */

export const text = (value: unknown): string => (typeof value === 'string' ? value : '');
export const number = (value: unknown): number => (typeof value === 'number' ? value : 0);
export const plain = (value: unknown): Plain => (isPlain(value) ? value : {});
export const list = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

export const idOf = ({ ID, Id }: Plain): string => text(ID) || text(Id);

/** How to tell the objects of `docker … inspect` and `docker service ps` apart, in this order. */
const kinds = {
  node: ({ Description, Spec }: Plain) => isPlain(Description) && 'Role' in plain(Spec),
  service: ({ Spec }: Plain) => isPlain(plain(Spec)['TaskTemplate']),
  network: ({ Driver, Scope }: Plain) => typeof Driver === 'string' && typeof Scope === 'string',
  config: ({ Spec }: Plain) => typeof plain(Spec)['Data'] === 'string',
  task: ({ DesiredState, Node }: Plain) => typeof DesiredState === 'string' && typeof Node === 'string',
  taskSpec: ({ Task, Spec }: Plain) => typeof Task === 'string' && isPlain(Spec),
  // The API never answers with a secret's data.
  secret: ({ Spec }: Plain) => typeof plain(Spec)['Name'] === 'string',
} as const;

export type Objects = Readonly<Record<keyof typeof kinds, readonly Plain[]>>;

const names = Object.keys(kinds) as (keyof typeof kinds)[];

/** The objects by kind, each once, even if the text has the same output twice. */
export function byKind(values: readonly unknown[]): Objects {
  const objects = new Map(values.filter(isPlain).map((object, i) => [idOf(object) || i, object] as const));
  const found = Object.fromEntries(names.map((name) => [name, [] as Plain[]])) as Record<keyof Objects, Plain[]>;
  for (const object of objects.values()) {
    const kind = names.find((name) => kinds[name](object));
    if (kind) found[kind].push(object);
  }
  return found;
}
