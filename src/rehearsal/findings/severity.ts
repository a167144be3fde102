import type { Severity } from '../types.ts';
import type { Context, Draft } from './context.ts';

const errors =
  /^(refused|missing-object|changed-file|port-taken|too-large|no-place|no-node|no-image|unhealthy|not-up)$/;

export function severityOf({ facts }: Context, { kind, moment }: Draft): Severity {
  if (errors.test(kind)) return 'error';
  if (kind === 'unset-variable') return 'warning';
  return moment?.trial === 'release' && facts.release?.isNext === false ? 'warning' : 'risk';
}
