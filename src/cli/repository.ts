/** The `repository` of a package.json. */
export type RepositoryField = string | { readonly url?: string } | undefined;

/** The hosts of npm's shorthands, such as `gitlab:you/swarmbox`. */
const shorthands: ReadonlyMap<string, string> = new Map([
  ['github', 'github.com'],
  ['gitlab', 'gitlab.com'],
  ['bitbucket', 'bitbucket.org'],
  ['gist', 'gist.github.com'],
  ['sourcehut', 'git.sr.ht'],
]);

function asWebAddress(given: string): string | undefined {
  if (/^https?:\/\//.test(given)) return given;
  if (/^\w[\w.-]*\/[\w.-]+(#|$)/.test(given)) return `https://github.com/${given}`;
  // The port of SSH or Git says nothing about the web server's.
  const withScheme = /^(?:ssh|git):\/\/(?:[^@/]+@)?([^:/]+)(?::\d+\/|[:/])(.+)/;
  const likeScp = /^(?!file:)(?:[^@/]+@)?([^:/]+):(?!\/\/)\/?(.+)/;
  const [, host, path] = withScheme.exec(given) ?? likeScp.exec(given) ?? [];
  return host && `https://${shorthands.get(host) ?? host}/${path}`;
}

/** A repository's web page, without credentials or a final slash. Undefined if the field is unset, or names a folder. */
export function repositoryAddress(repository: RepositoryField): string | undefined {
  const given = (typeof repository === 'string' ? repository : repository?.url) ?? '';
  const address = asWebAddress(given.replace(/^git\+/, ''));
  if (address === undefined || !URL.canParse(address)) return undefined;
  const { origin, pathname } = new URL(address);
  return origin + pathname.replace(/(\.git)?\/*$/, '');
}
