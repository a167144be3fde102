export * from './allowed-values.ts';
export * from './error.ts';
export * from './specs.ts';
export * from './objects.ts';
export type * from './build.ts';
