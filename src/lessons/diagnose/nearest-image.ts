import { nearest } from '../../text/nearest.ts';

/** Images that learners use, without tags. */
const images = (
  'nginx redis httpd alpine ubuntu debian busybox mysql mariadb postgres mongo node python traefik registry memcached ' +
  'rabbitmq wordpress caddy haproxy hello-world demo/web demo/slow demo/api demo/shop demo/pay demo/blog alicek106/book'
).split(' ');

const untagged = (image: string): string => image.replace(/:[^/]*$/, '');

/** Whether a word names a well-known image, with any tag. */
export const knownImage = (word: string): boolean => images.includes(untagged(word));

/**
 * The image that the learner probably meant by a mistyped one, with its tag; undefined if none is similar, or only the
 * tag can be wrong.
 */
export function imageMeant(typed: string): string | undefined {
  const withColon = typed.replace(/^([a-z/]+)(\d+\.[\d.]+)$/, '$1:$2');
  if (withColon !== typed && knownImage(withColon)) return withColon;
  const name = untagged(typed);
  const meant = images.includes(name) ? undefined : nearest(name, images);
  return meant && `${meant}${typed.slice(name.length)}`.replace(/:latest$/, '');
}
