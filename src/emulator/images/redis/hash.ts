import { noInteger, wrongType, type Command, type Keys } from './values.ts';

/* The commands on hashes: keys whose value has fields. */

const fieldsOf = (keys: Keys, key: string): Map<string, string> | undefined => {
  const value = keys.get(key) ?? new Map<string, string>();
  return value instanceof Map ? value : undefined;
};

export const hashes = {
  HSET: [
    3,
    Infinity,
    (keys, [key = '', ...pairs]) => {
      const fields = fieldsOf(keys, key);
      if (!fields) return wrongType;
      if (pairs.length % 2 === 1) return { error: "ERR wrong number of arguments for 'hset' command" };
      const before = fields.size;
      for (let i = 0; i < pairs.length; i += 2) fields.set(pairs[i] ?? '', pairs[i + 1] ?? '');
      keys.set(key, fields);
      return fields.size - before;
    },
  ],
  HGET: [
    2,
    2,
    (keys, [key = '', field = '']) => (fieldsOf(keys, key) ? (fieldsOf(keys, key)?.get(field) ?? null) : wrongType),
  ],
  HLEN: [1, 1, (keys, [key = '']) => fieldsOf(keys, key)?.size ?? wrongType],
  HEXISTS: [2, 2, (keys, [key = '', field = '']) => Number(fieldsOf(keys, key)?.has(field) ?? false)],
  HKEYS: [1, 1, (keys, [key = '']) => [...(fieldsOf(keys, key)?.keys() ?? [])]],
  HVALS: [1, 1, (keys, [key = '']) => [...(fieldsOf(keys, key)?.values() ?? [])]],
  HGETALL: [1, 1, (keys, [key = '']) => [...(fieldsOf(keys, key) ?? [])].flat()],
  HDEL: [2, Infinity, (keys, [key = '', ...names]) => names.filter((name) => fieldsOf(keys, key)?.delete(name)).length],
  HINCRBY: [
    3,
    3,
    (keys, [key = '', field = '', by = '']) => {
      const fields = fieldsOf(keys, key);
      if (!fields) return wrongType;
      const old = fields.get(field) ?? '0';
      if (!/^-?\d+$/.test(old) || !/^-?\d+$/.test(by)) return noInteger;
      keys.set(key, fields.set(field, String(Number(old) + Number(by))));
      return Number(old) + Number(by);
    },
  ],
} as const satisfies Readonly<Record<string, Command>>;
