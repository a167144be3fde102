/* Every check. A new one in any of these files needs no entry here, or anywhere else. */

export * from './archives.ts';
export * from './preloaded.ts';
