import { repositoryOf } from '../../../../lab/rules/workloads.ts';
import type { Deployment } from '../deploy.ts';
import { isCache, isDatabase } from '../findings/services.ts';
import type { RehearsalSetup } from '../setup.ts';
import type { ServiceContent } from '../stack-content.ts';
import type { Facts } from '../types.ts';

/** An update that restarts nothing doesn't show what its new way of updating costs. */
function withUntriedSettings({ changes, release }: Facts): string[] {
  const isQuiet =
    changes.every(({ replaced }) => replaced === 0) &&
    release?.services.every(({ fewest, before }) => fewest > 0 || before === 0);
  return changes.flatMap(({ service, fields }) =>
    isQuiet && fields.some(({ field }) => /^deploy\.update_config(\.(order|parallelism))?$/.test(field)) ? service : [],
  );
}

/**
 * The services that get a new image in the next release. After a first deployment, they are those that the user names, or
 * else those with the app's own images, or else all. Databases and caches are only updated by name.
 */
export function releasedIn(
  { input, ownImages }: RehearsalSetup,
  { facts, content: { services = {} } }: Deployment,
): string[] {
  if (facts.release) return withUntriedSettings(facts);
  const { release: named } = input;
  if (named) return Object.keys(services).filter((name) => named.includes(name));
  const built = Object.values(services).flatMap(({ build, image }) => (build ? [image] : []));
  const isOwn = ({ image = '' }: ServiceContent): boolean =>
    built.includes(image) || ownImages.includes(repositoryOf(image));
  const apps = Object.entries(services).filter(([, each]) => !isDatabase(each) && !isCache(each));
  const own = apps.filter(([, each]) => isOwn(each));
  return (own.length > 0 ? own : apps).map(([name]) => name);
}
