import { parse } from 'yaml';
import { hasWorkingCheck, type HealthCheck } from '../rules/health-check.ts';
import type { Advice, ChangeKind, GuidePart } from '../types.ts';

/* The owner may edit stack.yml after the conversion, so DEPLOY.md only gives the advice that still applies to it. */

/** A service as it was written. Nothing has validated it. */
interface Service {
  readonly healthcheck?: HealthCheck | null;
  readonly deploy?: { readonly mode?: unknown; readonly update_config?: { readonly order?: unknown } | null } | null;
}

const startsFirst = ({ deploy }: Service): boolean => deploy?.update_config?.order === 'start-first';

/** The changes that DEPLOY.md repeats as advice, and when each one applies to a service. */
const conditions: Partial<Record<ChangeKind, (service: Service) => boolean>> = {
  'needs-health-check': (service) => startsFirst(service) && !hasWorkingCheck(service.healthcheck),
  'stop-first': (service) => !startsFirst(service),
  job: ({ deploy }) => deploy?.mode === 'replicated-job' || deploy?.mode === 'global-job',
};

export const isAdvice = (kind: ChangeKind): boolean => kind in conditions;

function servicesIn(stack: string): Readonly<Record<string, Service | null>> | undefined {
  try {
    const options = { version: '1.1', logLevel: 'error' } as const;
    return (parse(stack, options) as { services?: Record<string, Service | null> } | null)?.services;
  } catch {
    return undefined;
  }
}

/** DEPLOY.md for a version of stack.yml. If that can't be read, all the advice stays. */
export function guideText(parts: readonly GuidePart[], stack: string): string {
  const services = servicesIn(stack);
  const applies = ({ kind, service }: Advice): boolean => {
    if (!services) return true;
    const written = services[service];
    return Boolean(written && conditions[kind]?.(written));
  };
  const paragraphs = parts.flatMap((part) => {
    if (typeof part === 'string') return [part];
    const lines = part.advice.filter(applies).map(({ line }) => line);
    return lines.length > 0 ? [part.introduction, lines.join('\n')] : [];
  });
  return `${paragraphs.join('\n\n')}\n`;
}
