import { parseDocument, type Document } from 'yaml';
import { catalogue, isOneOff, isOpenRegistry } from '../../lab/image-names.ts';
import { leftOut } from '../../twin/index.ts';
import type { Beside } from './beside.ts';

/* Replaces things that only the author of a stack file has: values of variables, and images that were built by hand.
 */

/** A file's YAML; undefined if it has errors, which the client reports. */
export function documentOf(text: string): Document | undefined {
  // The parser's warnings quote the file's values.
  const document = parseDocument(text, { uniqueKeys: false, merge: true, logLevel: 'error' });
  // Docker reads the first document of a file with several.
  if (document.errors.some(({ code }) => code !== 'MULTIPLE_DOCS')) return undefined;
  try {
    document.toJS();
    return document;
  } catch {
    return undefined;
  }
}

/** Values for variables that a stack file does not define, by their names. The first pattern that matches is used. */
const values: readonly (readonly [name: RegExp, value: string])[] = [
  [/CONSTRAINT/, 'node.role==manager'],
  [/IMAGE$/, 'own-image'],
  [/REGISTRY|REPO(SITORY)?$|IMAGE_PREFIX|NAMESPACE|DOCKER(HUB)?_(USER|ID|ORG)/, 'localhost:5000'],
  [/TAG|VERSION|SHA|COMMIT/, 'latest'],
  [/PORT/, '0'],
  [/(^|_)(UID|GID|USER_ID|GROUP_ID)$/, '1000'],
  [/REPLICAS|COUNT|SCALE|WORKERS|NUMBER|SIZE/, '1'],
  [/MEM/, '256M'],
  [/CPU/, '0.25'],
  [/SUBNET|CIDR|(^|_)IPS$/, '10.77.0.0/16'],
  [/(^|_)IP$|ADDR/, '10.77.0.9'],
  [/PATH|DIR|FOLDER|ROOT|VOLUME|STORAGE/, '/srv/own'],
  [/URL/, 'http://example.org'],
  [/HOST|DOMAIN/, 'example.org'],
  [/EMAIL|MAIL/, 'own@example.org'],
  [/INTERVAL|TIMEOUT|DELAY|PERIOD/, '10s'],
  [/NODE|ROLE/, 'manager'],
  [/DEBUG|ENABLE|INSECURE|DASHBOARD$|BY_?DEFAULT/, 'false'],
];

/** Whether every use of a variable is the whole value of a flag or variable of Traefik, and the file runs Traefik. */
function isOnlyForTraefik(text: string, name: string): boolean {
  const use = String.raw`\$(?:\{${name}(?::?\?[^}]*)?\}|${name}\b)`;
  const flags =
    'accesslog|api|certificatesresolvers|entrypoints|global|log|metrics|ping|providers|serverstransport|tracing';
  const option = new RegExp(
    String.raw`(?:--|\bTRAEFIK_)(?:${flags})(?:[._][\w.-]+)?(?:=|: *["']?)${use}(?=["'\s,\]]|$)`,
    'gi',
  );
  return (
    /\bimage: *\S*traefik(?!\/)/.test(text) &&
    text.match(option)?.length === text.match(new RegExp(use, 'g'))?.length &&
    option.test(text)
  );
}

/** Values for all variables of a stack file that have neither a value nor a default. All ports are different. */
export function variablesOf(text: string, given: Readonly<Record<string, string>>): Record<string, string> {
  const found: Record<string, string> = { ...given };
  let port = 8100;
  const uncommented = text.replace(/^\s*#.*$/gm, '');
  const filled = /(?<!\$)\$(?:\{(\w+)(?::?\?[^}]*)?\}|([A-Za-z_]\w*))/g;
  // A variable in `environment` without a value: `- POSTGRES_PASSWORD`.
  const passed = /^\s*-\s+["']?([A-Z][A-Z0-9]*_[A-Z0-9_]+)["']?\s*$/gm;
  for (const [, braced, plain] of [...uncommented.matchAll(filled), ...uncommented.matchAll(passed)]) {
    const name = braced ?? plain ?? '';
    if (Object.hasOwn(found, name)) continue;
    // A prefix of a volume's name: `- ${PREFIX}data:/data`.
    const [, volume] = new RegExp(`\\$\\{?${name}\\}?([\\w-]+):/`).exec(uncommented) ?? [];
    if (volume !== undefined && new RegExp(`^ +${volume}:\\s*$`, 'm').test(uncommented)) {
      found[name] = '';
      continue;
    }
    // Traefik checks the types of its options, and skips one whose value is this placeholder.
    if (isOnlyForTraefik(uncommented, name)) {
      found[name] = leftOut;
      continue;
    }
    // The source of a volume: `- ${DATA}:/data`.
    const isSource = new RegExp(`^\\s*-\\s*["']?\\$\\{?${name}\\b[^:\\n]*:/`, 'm').test(uncommented);
    const isUser = new RegExp(`^\\s*user:\\s*[^\\n]*\\$\\{?${name}\\b`, 'm').test(uncommented);
    const value = isUser
      ? '1000'
      : isSource
        ? '/srv/own'
        : (values.find(([pattern]) => pattern.test(name.toUpperCase()))?.[1] ?? 'own');
    found[name] = value === '0' ? String(port++) : value;
  }
  return found;
}

/** Replaces the variables of a stack file by their values. Variables without a value are kept. */
export const filledIn = (text: string, values: Readonly<Record<string, string>>): string =>
  text.replace(
    /(?<!\$)\$(?:\{(\w+)(?::?-([^}]*)|:?\?[^}]*)?\}|([A-Za-z_]\w*))/g,
    (whole, braced?: string, other?: string, plain?: string) => values[braced ?? plain ?? ''] ?? other ?? whole,
  );

/** The lines of an env file. */
export const variablesIn = (text: string): Record<string, string> =>
  Object.fromEntries(
    [...text.matchAll(/^\s*(?:export\s+)?(\w+)\s*=\s*(.*?)\s*$/gm)].map(([, name = '', value = '']) => [
      name,
      value.replace(/^(["'])(.*)\1$/, '$2'),
    ]),
  );

/** Files with values for variables, including examples that users copy to `.env`. */
const examples =
  /^(\.?env([.-](example|sample|template|dist|default|swarm|prod|production|stack))?|(example|sample|template)\.env)$/i;

/** Placeholder values, which the user replaces: `your-password`, `<domain>`. */
const unfilled = /[<>]|\byour\b|\byour[-_]|^x{3,}|\.\.\.|change.?me/i;

/**
 * The values that an author gives for a stack file's variables: in `.env`, in examples of it, and in the file's own
 * comments.
 *
 * @param beside the folders that may contain such files
 */
export function givenBy(text: string, beside: readonly Beside[]): Record<string, string> {
  const commented = [...text.matchAll(/^\s*#[\s#>-]*([A-Z][A-Z0-9_]+=\S.*)$/gm)].map(([, line = '']) => line);
  const files = beside.flatMap((folder) =>
    (folder.names('.') ?? [])
      .filter((name) => examples.test(name))
      .sort((a, b) => b.length - a.length)
      .map((name) => folder.file(name)?.content ?? ''),
  );
  const all = { ...variablesIn(commented.join('\n')), ...Object.assign({}, ...files.map(variablesIn)) } as Record<
    string,
    string
  >;
  const used = new Set([...text.matchAll(/(?:\$\{?|^\s*-\s+["']?)(\w+)/gm)].map(([, name]) => name));
  // Values may refer to other variables: `NETWORK=${STACK_NAME}_backend`.
  const whole = Object.entries(all).map(
    ([name, value]) => [name, filledIn(value, { STACK_NAME: 's', ...all })] as const,
  );
  return Object.fromEntries(
    whole.filter(([name, value]) => used.has(name) && !/\$\{?\w/.test(value) && !unfilled.test(value)),
  );
}

const official = [...catalogue.keys()].filter((name) => !name.includes('/'));

/** The registry in an image's name; undefined: Docker Hub. */
const registryIn = (image: string): string | undefined =>
  /^(localhost|[\w-]+(?:\.[\w-]+)*(?::\d+|\.[\w-]+))\//.exec(image)?.[1];

/** An image's name without tag and digest. */
export const repositoryOf = (image: string): string => image.replace(/@.*$/, '').replace(/:[^:/]*$/, '');

/** Placeholders for a registry, which the file's user has to replace. */
const placeholder = /(^|\.)example\.|^your\b|^my-?registry\.|^registry\.(com|io)$|<|>/;

/**
 * Whether only the file's author has an image: its registry is private, or its name has no owner and is neither that of
 * an official image nor a mistyped one.
 */
export function isOwn(image: string): boolean {
  const registry = registryIn(image);
  if (registry !== undefined) return !isOpenRegistry(registry) && !placeholder.test(registry);
  const name = repositoryOf(image);
  return !name.includes('/') && !official.some((other) => other === name || isOneOff(name, other));
}
