import { createHash, createHmac, randomBytes, timingSafeEqual } from 'node:crypto';

/* Teachers' keys and learners' tokens. The database has only their hashes. */

export const newSecret = (): string => randomBytes(16).toString('base64url');
export const hash = (secret: string): string => createHash('sha256').update(secret).digest('base64url');

/** A secret that only those who have the key can compute. */
export const derivedSecret = (key: string, purpose: string): string =>
  createHmac('sha256', key).update(purpose).digest().toString('base64url', 0, 16);

/** Compares in constant time. Spaces around a pasted password don't count, nor does how its letters are composed. */
export function isSamePassword(given: string, expected: string): boolean {
  const digest = (password: string): Buffer => Buffer.from(hash(password.trim().normalize()));
  return timingSafeEqual(digest(given), digest(expected));
}
