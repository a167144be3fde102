import type { ProxyDetails } from '../../../../lab/details/routes.ts';
import type { View } from '../../../../lab/index.ts';

/** Leaves out the log's complaints about a service whose domains nobody has asked for, since they'd get the blame. */
export function withRelevantProblems(proxy: ProxyDetails, { swarm }: View): ProxyDetails {
  const missed = proxy.decisions.flatMap(({ rule, asked }) => (rule === undefined ? asked : []));
  const isRelevant = (problem: string): boolean => {
    // Traefik writes `site_blog` as `site-blog`.
    const service = Object.values(swarm?.services ?? {}).find(({ name }) =>
      problem.includes(`"${name.replaceAll('_', '-')}"`),
    );
    const labels = Object.values(service?.spec.Labels ?? {}).join();
    const domains = [...labels.matchAll(/Host\(`([^`]+)`\)/g)].map(([, domain]) => domain!);
    return domains.length === 0 || domains.some((domain) => missed.some((asked) => asked.includes(domain)));
  };
  return { ...proxy, problems: proxy.problems.filter(isRelevant) };
}
