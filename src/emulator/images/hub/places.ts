import type { TreeSource } from '../../host/index.ts';
import type { Facts } from './facts.ts';

const isFile = (path: string): boolean => /\.(ya?ml|conf|cfg|ini|toml|json|xml|properties)$|file$/.test(path);

/** The paths in a configuration: `--config.file=/etc/prometheus/prometheus.yml`, `GF_PATHS_DATA=/var/lib/grafana`. */
function named({ entrypoint, cmd, env = {} }: Facts): string[] {
  const words = [...(entrypoint ?? []), ...(cmd ?? [])].slice(1);
  const values = Object.entries(env).flatMap(([name, value]) => (name === 'PATH' ? [] : [value]));
  return [...words, ...values].flatMap((word) => /^(?:-[^=]*=)?(\/[\w./-]*\w)$/.exec(word)?.[1] ?? []);
}

/** All known paths of an image, except its programs. */
export const pathsOf = (facts: Facts): string[] =>
  [...named(facts), ...(facts.holds ?? [])].filter((path) => !/^\/(usr\/)?s?bin\//.test(path));

/**
 * The folders and files of an image in addition to its programs: users' start scripts write there before they start the
 * server.
 *
 * @param owner the ID of the image's user, who owns them; undefined: it is unknown, and every user may write
 */
export function placesOf(facts: Facts, owner: number | undefined): TreeSource {
  const missing = (facts.needs ?? []).flatMap(({ anyOf }) => anyOf.map((need) => need.replace(/^file /, '')));
  const all = pathsOf(facts);
  // A socket is mounted or made at the start, which a folder in its place would prevent.
  const folders = all
    .map((path) => (isFile(path) || path.endsWith('.sock') ? path.replace(/\/[^/]*$/, '') : path))
    .filter((path) => path !== '');
  return {
    ...Object.fromEntries(
      folders.map((path) => [
        path,
        { directory: true as const, ...(owner === undefined ? { mode: 0o777 } : { uid: owner }) },
      ]),
    ),
    ...Object.fromEntries(
      all
        .filter((path) => isFile(path) && !missing.includes(path))
        .map((path) => [
          path,
          {
            content: '# The settings in the real image are left out.\n',
            ...(owner === undefined ? { mode: 0o666 } : { uid: owner }),
          },
        ]),
    ),
  };
}
