import { createHash, randomBytes } from 'node:crypto';

/* Teachers' keys and learners' tokens. The database has only their hashes. */

export const newSecret = (): string => randomBytes(16).toString('base64url');
export const hash = (secret: string): string => createHash('sha256').update(secret).digest('base64url');
