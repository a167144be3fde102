export { createEngine, type Engine } from './engine.ts';
export { createRegistry, type Registry } from './images/registry.ts';
export type { SwarmCopy } from '../swarm/index.ts';
