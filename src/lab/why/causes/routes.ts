import type { Service } from '../../../emulator/swarm/objects.ts';
import { inRole, type Cause } from '../cause.ts';
import type { Past } from '../past.ts';
import { errorsEvent, mentions, recurringErrors } from './logs.ts';
import { misplacedLabels } from './spec-mistakes.ts';

/* Requests for which a proxy has no router. */

/** Whether a rule among a service's labels, even a misplaced one, asks for this host and path. */
function hasRuleFor({ spec }: Service, host: string, path: string): boolean {
  const labels = Object.entries({ ...spec.TaskTemplate.ContainerSpec?.Labels, ...spec.Labels });
  return labels.some(([key, rule]) => {
    if (!/^traefik\..*rule$/i.test(key)) return false;
    const values = [...rule.matchAll(/[`'"]([^`'"]+)[`'"]/g)].map(([, value]) => value!);
    const paths = values.filter((value) => value.startsWith('/'));
    const hosts = values.filter((value) => !value.startsWith('/')).map((value) => value.toLowerCase());
    const isOnPath = paths.length === 0 || paths.some((each) => path.startsWith(each));
    return values.length > 0 && isOnPath && (hosts.length === 0 || hosts.includes(host));
  });
}

/**
 * The services that a request was meant for: those with a rule for it, or else those that its host is named after, as
 * `shop.example.com` is after `site_shop`.
 * @param url a host, perhaps a port, and a path
 */
export function servicesMeantBy(past: Past, url: string): Service[] {
  const [, host = '', path = ''] = /^([^:/]*)(?::\d+)?(.*)/.exec(url)!;
  const services = past.list('service');
  const ruled = services.filter((service) => hasRuleFor(service, host.toLowerCase(), path));
  const [name] = host.toLowerCase().split('.');
  return ruled.length > 0 ? ruled : services.filter(({ spec }) => `_${spec.Name.toLowerCase()}`.endsWith(`_${name}`));
}

/** Why the proxy in a container has no router for a URL. What's wrong with other services is left out. */
export function whyUnrouted(past: Past, proxyId: string, url: string): Cause[] {
  const meant = servicesMeantBy(past, url);
  const isRelevant = (isNamed: (service: Service) => boolean): boolean =>
    meant.length === 0 || meant.some(isNamed) || !past.list('service').some(isNamed);
  const errors = recurringErrors(past, proxyId, (line) => isRelevant((service) => mentions(line, service)));
  const labels = misplacedLabels(past).filter(({ event }) =>
    isRelevant(({ spec }) => spec.Name === event!.facts['service']),
  );
  return [...inRole('suspect', labels), ...(errors.length > 0 ? [errorsEvent(past, errors)] : [])];
}
