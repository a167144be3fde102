/* Every check. A new one in any of these files needs no entry here, or anywhere else. */

export * from './archives.ts';
export * from './databases.ts';
export * from './leaks.ts';
export * from './preloaded.ts';
export * from './proxies.ts';
export * from './upgrades.ts';
