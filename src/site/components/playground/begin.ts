import type { NamedLabs } from '../../../client/storage/named-labs.ts';
import type { SavedLab } from '../../../client/storage/saved-lab.ts';
import type { SharedLab } from '../../../sharing/index.ts';
import { addressOf } from './address.ts';

export const asSaved = ({ script, until }: SharedLab): SavedLab => ({ ...script, now: until });

/** Stores a new lab under a free name, and opens it. Returns false if this browser cannot store it. */
export async function begin(labs: NamedLabs, wanted: string, lab: SharedLab): Promise<boolean> {
  const name = await labs.create(wanted, asSaved(lab)).catch(() => undefined);
  if (name !== undefined) location.assign(addressOf(name));
  return name !== undefined;
}
