import type { Severity } from '../types.ts';
import { hasChanged, type Context, type Draft } from './context.ts';
import { kinds } from './kinds.ts';

/** Only a rule can call a finding an error, and only where none of the rehearsal's guesses may be its cause. */
export function severityOf(context: Context, { kind, service = '', severity, guess }: Draft): Severity {
  const { settings = [], isUsual, endangersData } = kinds.get(kind) ?? {};
  if (severity === 'risk' && endangersData && !context.observed.before.has(service)) return 'warning';
  if (severity !== undefined) return severity === 'error' && guess ? 'warning' : severity;
  const isNew = context.observed.before.has(service) ? hasChanged(context, service, settings) : !isUsual;
  return isNew ? 'warning' : 'risk';
}
