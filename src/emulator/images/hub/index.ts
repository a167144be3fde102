import type { ImageHub } from '../../host/index.ts';
import { programs } from '../../programs/all.ts';
import { image, type ImageOptions } from '../define.ts';
import { shopImages } from '../demo/shop-images.ts';
import { monitoring } from '../prometheus/images.ts';
import { bases } from './bases.ts';
import { catalogue, factsOf, type Facts } from './facts.ts';
import { imageOf } from './facts-image.ts';
import { known } from './known.ts';
import { couldExist, isPlaceholderTag } from './names.ts';
import { copied, namesake } from './namesakes.ts';
import { stars } from './popular.ts';
import type { Repository } from './repository.ts';
import { samples } from './samples.ts';
import { servers } from './servers.ts';
import { taggedAs, tagsOf, type Release, type Tagged } from './tags.ts';
import { webAppImage } from './web-app-image.ts';

const repositories = new Map<string, Repository>(
  [...known, ...bases, ...servers, ...monitoring, ...samples].map((each) => [each.name, each]),
);

/** A repository with the same main program, whose programs this image can use. */
function relativeOf({ entrypoint, cmd }: Facts): Repository | undefined {
  if (entrypoint?.[0] !== 'docker-entrypoint.sh') return undefined;
  const name = { postgres: 'postgres', mysqld: 'mysql', mariadbd: 'mariadb' }[cmd?.[0] ?? ''];
  return name === undefined ? undefined : repositories.get(name);
}

/** The image of a tag; undefined if the tag does not exist. */
function tagged(name: string, tag: string): Tagged | undefined {
  const own = repositories.get(name);
  const facts = catalogue.get(name);
  const listed = own?.releases === undefined ? undefined : taggedAs(own, own.latest === null ? null : 'latest', tag);
  return (
    listed ?? (facts && taggedAs(own?.means ? { ...facts.tags, means: own.means } : facts.tags, facts.latest, tag))
  );
}

/** Adds the programs that the table lists for an image. */
function withTools(
  options: ReturnType<Repository['make']>,
  facts: Facts | undefined,
  release: Release,
): typeof options {
  const tools = (facts && factsOf(facts, release.version, release.variant).tools) ?? [];
  const emulated = tools.filter((tool) => Object.hasOwn(programs, tool));
  const { files } = options;
  if (emulated.length === 0 || typeof files === 'function') return options;
  return {
    ...options,
    files: {
      ...Object.fromEntries(emulated.map((tool) => [`/usr/bin/${tool}`, programs[tool]])),
      ...files,
    } as ImageOptions['files'] & object,
  };
}

const shopImagesOf = (name: string) => shopImages.filter(({ repository }) => repository === name);

/** Whether a stand-in takes an image's place: its name may exist, but nothing else is known of it. */
export const isStandIn = (name: string): boolean =>
  !repositories.has(name) &&
  !catalogue.has(name) &&
  shopImagesOf(name).length === 0 &&
  couldExist(name, repositories.keys());

/** The images of Docker Hub and other public registries. */
export const hub: ImageHub = {
  find(name, tag, own) {
    const official = copied(name);
    if (official !== undefined && Object.keys(own ?? {}).length === 0) {
      const copy = this.find(official, tag);
      return copy && { ...copy, repository: name };
    }
    if (own) {
      if (own.tags && !own.tags.includes(tag)) return undefined;
      if (own.webApp) return webAppImage(name, tag, own.webApp, own);
      const version = tag === 'latest' ? '' : tag;
      const options = imageOf(name, namesake(name), { version, variant: '' }, own);
      return image(name, { ...options, tags: [tag], created: '2026-06-15T00:00:00Z' });
    }
    const ofShop = shopImagesOf(name);
    if (ofShop.length > 0) return ofShop.find(({ tags }) => tags.includes(tag));
    const found = tagged(name, tag);
    const facts = catalogue.get(name);
    const known = repositories.get(name) ?? (facts && relativeOf(facts));
    if (found) {
      const { release, tags, created } = found;
      const options = known ? withTools(known.make(release), facts, release) : imageOf(name, facts, release);
      return image(name, { ...options, tags, created });
    }
    if (known || facts || isPlaceholderTag(tag) || !couldExist(name, repositories.keys())) return undefined;
    const version = tag === 'latest' ? '' : tag;
    return image(name, {
      ...imageOf(name, namesake(name), { version, variant: '' }),
      tags: [tag],
      created: '2026-06-15T00:00:00Z',
    });
  },
  tags(name) {
    const ofShop = shopImagesOf(name).flatMap(({ tags }) => tags);
    if (ofShop.length > 0) return ofShop;
    const own = repositories.get(name);
    const facts = catalogue.get(name);
    if (own?.releases !== undefined) return tagsOf(own, own.latest === null ? null : 'latest');
    if (facts) return tagsOf(own?.means ? { ...facts.tags, means: own.means } : facts.tags, facts.latest);
    return couldExist(name, repositories.keys()) ? ['latest'] : undefined;
  },
  search: (term) =>
    [...new Set([...repositories.keys(), ...catalogue.keys()])]
      .map((name) => ({
        name,
        about: catalogue.get(name)?.about ?? repositories.get(name)?.about ?? '',
        stars: stars.get(name) ?? 0,
        official: !name.includes('/'),
      }))
      .filter(({ name, about }) => name.includes(term) || about.toLowerCase().includes(term.toLowerCase()))
      .filter(({ name }) => !/^[^/]+\.[^/]+\//.test(name))
      .sort((a, b) => b.stars - a.stars),
};
