import { repositoryOf } from '../../../../lab/rules/workloads.ts';
import { catalogue, isOneOff, isOpenRegistry } from '../../../../lab/rules/image-names.ts';
import { leftOut } from '../../../../twin/index.ts';
import { variablesIn } from '../env-file.ts';
import { referencesIn } from '../references.ts';
import { resolvedText } from '../resolved.ts';
import type { Beside } from './beside.ts';

/* Replaces things that only the author of a stack file has: values of variables, and images that were built by hand.
 */

/** The guess for a password or token. */
export const anyPassword = 'own';

/** A placeholder for a port, which becomes a different number for each variable. */
const anyPort = '0';

/** Guesses for a variable that is the whole value of a key, by that key. The first pattern that matches is used. */
const byKey: readonly (readonly [key: RegExp, value: string])[] = [
  [/^(replicas|max_replicas_per_node|parallelism|retries|max_attempts)$/, '1'],
  [/^published$/, anyPort],
  [/^(delay|interval|monitor|start_interval|start_period|stop_grace_period|timeout|window)$/, '10s'],
  [/^(attachable|disable|external|internal|privileged|read_only|stdin_open|tty)$/, 'false'],
  [/^cpus$/, '0.25'],
  [/^memory$/, '256M'],
  [/^max_failure_ratio$/, '0.5'],
  [/^order$/, 'stop-first'],
  [/^failure_action$/, 'pause'],
  [/^condition$/, 'any'],
  [/^endpoint_mode$/, 'vip'],
  [/^subnet$/, '10.77.0.0/16'],
];

/** Guesses by how a variable's name ends, since its last word says what it is: `ROOT_DOMAIN`, `MINIO_ROOT_PASSWORD`. */
const byName: readonly (readonly [name: RegExp, value: string])[] = [
  [/(PASSWORD|PASSWD|PASS|SECRET|TOKEN|KEY)$/, anyPassword],
  [/CONSTRAINTS?$/, 'node.role==manager'],
  [/IMAGE(_NAME)?$/, 'own-image'],
  [
    /(REGISTRY(_(URL|HOST|NAME))?|REPO(SITORY)?|IMAGE_PREFIX|NAMESPACE|DOCKER(HUB)?_(USER(NAME)?|ID|ORG))$/,
    'localhost:5000',
  ],
  [/(TAG|VERSION|SHA|COMMIT)$/, 'latest'],
  [/(?<!SUP|EX|IM|RE|TRANS)PORT$|(^|_)PORT_/, anyPort],
  [/(^|_)(P?UID|P?GID|USER_ID|GROUP_ID)$/, '1000'],
  [/(REPLICAS|(?<!AC)COUNT|SCALE|WORKERS|NUMBER|SIZE)$|^REPLICAS_/, '1'],
  [/(^|_)MEM(ORY)?(_|$)/, '256M'],
  [/(^|_)CPUS?(_|$)/, '0.25'],
  [/(SUBNET|CIDR|(^|_)IPS)$/, '10.77.0.0/16'],
  [/(EMAIL|MAIL)(_ADDRESS)?$/, 'own@example.org'],
  [/((^|_)IP|ADDR|ADDRESS)$/, '10.77.0.9'],
  [/(PATH|DIR|DIRECTORY|FOLDER|ROOT|VOLUME|STORAGE)$/, '/srv/own'],
  [/UR[LI]$/, 'http://example.org'],
  [/(HOST|DOMAIN)(_?NAME)?$/, 'example.org'],
  [/(INTERVAL|TIMEOUT|DELAY|PERIOD)$/, '10s'],
  [/(NODE|ROLE)$/, 'manager'],
  [/(^|_)(DEBUG|ENABLED?|INSECURE)(_|$)|DASHBOARD$|BY_?DEFAULT/, 'false'],
];

/** A likely value for a variable, by where the file uses it or else by its name. */
function guessFor(text: string, name: string): string {
  const use = String.raw`\$\{?${name}\b(?::?\?[^}]*)?\}?`;
  const find = (pattern: string): string[] => new RegExp(pattern, 'm').exec(text) ?? [];
  // A prefix of a volume's name: `- ${PREFIX}data:/data`.
  const [, volume] = find(String.raw`${use}([\w-]+):/`);
  if (volume !== undefined && find(String.raw`^ +${volume}:\s*$`).length > 0) return '';
  // A part of an image's path: `ghcr.io/${REPOSITORY}:1`.
  if (find(String.raw`\bimage:.*/[\w.-]*${use}`).length > 0) return 'own-image';
  if (find(String.raw`^\s*user:.*${use}`).length > 0) return '1000';
  // The source of a volume: `- ${DATA}:/data`.
  if (find(String.raw`^\s*-\s*["']?${use}[^:\n]*:/`).length > 0) return '/srv/own';
  const [, key = ''] = find(String.raw`\b([a-z_]+):\s*["']?${use}["']?\s*(?:[,}#]|$)`);
  // A published port: `- ${WEB}:80`.
  const isPort = find(String.raw`(?:- |[[,])\s*["']?${use}:\d+(?:/\w+)?["']?\s*(?:[,\]#]|$)`).length > 0;
  return (
    byKey.find(([pattern]) => pattern.test(key))?.[1] ??
    byName.find(([pattern]) => pattern.test(name.toUpperCase()))?.[1] ??
    // Emulated programs use their default for a setting whose value is this placeholder.
    (isPort ? anyPort : leftOut)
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
    const value = guessFor(uncommented, name);
    found[name] = value === anyPort ? String(port++) : value;
  }
  return found;
}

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
  const all = Object.fromEntries([commented.join('\n'), ...files].flatMap((each) => Object.entries(variablesIn(each))));
  const used = new Set([...text.matchAll(/(?:\$\{?|^\s*-\s+["']?)(\w+)/gm)].map(([, name]) => name));
  // Values may refer to other variables: `NETWORK=${STACK_NAME}_backend`.
  const known = { STACK_NAME: 's', ...all };
  const isComplete = (value: string): boolean =>
    referencesIn(value).every(
      ({ name, ifUnset }) => name === '' || ifUnset === 'default' || Object.hasOwn(known, name),
    );
  const whole = Object.entries(all).flatMap(([name, value]) =>
    isComplete(value) ? [[name, resolvedText(value, known)] as const] : [],
  );
  return Object.fromEntries(
    whole.filter(([name, value]) => used.has(name) && !/\$\{?\w/.test(value) && !unfilled.test(value)),
  );
}

const official = [...catalogue.keys()].filter((name) => !name.includes('/'));

/** The registry in an image's name; undefined: Docker Hub. */
const registryIn = (image: string): string | undefined =>
  /^(localhost|[\w-]+(?:\.[\w-]+)*(?::\d+|\.[\w-]+))\//.exec(image)?.[1];

/** Placeholders for a registry, which the file's user has to replace. */
const placeholder = /(^|\.)example\.|^your\b|^my-?registry\.|^registry\.(com|io)$|<|>/;

/**
 * Whether only the file's author has an image: its registry is private, or its name has no owner and is neither that of
 * an official image nor a mistyped one.
 */
export function isOwn(image: string): boolean {
  const name = repositoryOf(image);
  const registry = registryIn(name);
  if (registry !== undefined) return !isOpenRegistry(registry) && !placeholder.test(registry);
  return !name.includes('/') && !official.some((other) => other === name || isOneOff(name, other));
}
