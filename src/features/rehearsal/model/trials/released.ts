import { isCache, isDatabase } from '../findings/services.ts';
import type { RehearsalSetup } from '../setup.ts';
import type { ServiceContent, StackContent } from '../stack-content.ts';
import { repositoryOf } from '../supply/index.ts';

/**
 * The services that get a new image in the next release: those that the user names, or else those with the app's own images.
 * In a stack of nothing but public images, it's every service. Databases and caches are only updated by name.
 */
export function releasedIn({ input, ownImages }: RehearsalSetup, { services = {} }: StackContent): string[] {
  const { release: named } = input;
  if (named) return Object.keys(services).filter((name) => named.includes(name));
  const built = Object.values(services).flatMap(({ build, image }) => (build ? [image] : []));
  const isOwn = ({ image = '' }: ServiceContent): boolean =>
    built.includes(image) || ownImages.includes(repositoryOf(image));
  const apps = Object.entries(services).filter(([, each]) => !isDatabase(each) && !isCache(each));
  const own = apps.filter(([, each]) => isOwn(each));
  return (own.length > 0 ? own : apps).map(([name]) => name);
}
