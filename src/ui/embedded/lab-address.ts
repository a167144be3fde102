/* Every poster loads these, so they are kept apart from the code that unpacks a lab. */

const pattern = /^#lab=(\d[\w-]+(?:\.[\w-]+)?)$/;

/** The packed lab in an address's fragment; undefined where there is none. */
export const packedIn = (hash: string): string | undefined => pattern.exec(hash)?.[1];

/**
 * The name of the window in which a frame opens its lab full size. A link doesn't carry a window's name, so the name tells
 * the reader's own lab from one that somebody sent.
 */
export const windowNameOf = (packed: string): string => `swarmbox-${packed.slice(-32)}`;
