import type { NodeView } from '../../../lab/index.ts';
import { code } from '../map/model/code.ts';

/** A node's labels, each as `key=value`. */
export const labelsOf = ({ labels }: Pick<NodeView, 'labels'>): string[] =>
  Object.entries(labels).map(([key, value]) => code(value ? `${key}=${value}` : key));
