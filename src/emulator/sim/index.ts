export * from './budget.ts';
export * from './time.ts';
export * from './clock.ts';
export * from './channel.ts';
export * from './chance.ts';
export * from './heap.ts';
export * from './long-text.ts';
export { readable, utf8Length } from './escaped.ts';
export type * from './trace.ts';
