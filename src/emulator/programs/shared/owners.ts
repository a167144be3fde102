import type { Process } from '../../host/index.ts';

/* Users and groups, by name or number. */

export const uidOf = ({ space }: Process, word: string): number | undefined =>
  /^\d+$/.test(word) ? Number(word) : space.users.find(({ name }) => name === word)?.uid;

export const gidOf = ({ space }: Process, word: string): number | undefined =>
  /^\d+$/.test(word) ? Number(word) : space.groups.find(({ name }) => name === word)?.gid;

export const userName = ({ space }: Process, id: number): string | undefined =>
  space.users.find(({ uid }) => uid === id)?.name;

export const groupName = ({ space }: Process, id: number): string | undefined =>
  space.groups.find(({ gid }) => gid === id)?.name;
