import { packageName, packageRepository } from './package-folder.ts';

/** Where `swarmbox` stands for the package, rather than for the command or a clone's folder. */
const asPackage =
  /(?<=from '|node_modules\/)swarmbox(?![\w-])|(?<=[" ])swarmbox(?=@(?:git|\$))|(?<=`)swarmbox(?=\/(?:embed|astro)`)/g;

/**
 * The manual and the starter are written for a package called `swarmbox`, in a repository at git.example. This puts the
 * settings from package.json in their place.
 */
export function withPublishedNames(text: string, name = packageName(), repository = packageRepository()): string {
  const named = text
    .replace(asPackage, name)
    .replace(/\bswarmbox(?=-\d[\w.-]*\.tgz)/g, name.replace(/^@(.+)\//, '$1-'));
  if (repository === undefined) return named;
  return named
    .replaceAll('https://git.example/you/swarmbox', repository)
    .replaceAll('https://git.example/you/**', new URL('**', repository).href);
}
