import { createCycleRule } from './cycles.js';
import { determinismRule } from './determinism.js';
import { layerRule } from './layers.js';
import { yieldRule } from './yields.js';

/** The project's own lint rules. */
export default {
  meta: { name: 'project' },
  rules: { cycles: createCycleRule(), determinism: determinismRule, layers: layerRule, yields: yieldRule },
};
