import { isPlain } from '../lab/script/guards.ts';
import { leftOut } from './placeholders.ts';

/*
 * Every free-form value counts as a secret unless its field is known to be harmless. These are the rules that imported swarms,
 * stack files and reports have in common.
 */

/**
 * Says which parts of a value may be shown. `true` keeps the value, and a function replaces it. An object lists the
 * fields to keep, with `*` for any key, and drops all others; it applies to each item of a list.
 */
export type AllowList = true | ((value: unknown, key: string) => unknown) | { readonly [field: string]: AllowList };

/** An allow-list for fields that are kept whole, separated by white space. */
export const keep = (fields: string): Record<string, true> =>
  Object.fromEntries(fields.split(/\s+/).map((field) => [field, true]));

/** The allow-list for one field of a value; undefined if that field is dropped. */
export function fieldOf(list: AllowList | undefined, field: string): AllowList | undefined {
  if (typeof list !== 'object') return list === true ? true : undefined;
  return Object.hasOwn(list, field) ? list[field] : list['*'];
}

/** A copy of a value with only the allowed parts. */
export function allowed(list: AllowList, value: unknown, key = ''): unknown {
  if (list === true || value === null || value === undefined) return value;
  if (typeof list === 'function') return list(value, key);
  if (Array.isArray(value)) return value.map((item) => allowed(list, item, key));
  if (!isPlain(value)) return undefined;
  return Object.fromEntries(
    Object.entries(value).flatMap(([field, each]) => {
      const inner = fieldOf(list, field);
      const kept = inner && allowed(inner, each, field);
      return kept === undefined ? [] : [[field, kept]];
    }),
  );
}

/** Whether a value is too short to hide anything. */
export const isSwitch = (value: string): boolean => /^(true|false)$/i.test(value);

/** Docker's own labels, on which `docker stack` depends, and Traefik's labels that hold only names and ports. */
const harmlessLabel = new RegExp(
  `^(${String.raw`com\.docker\.stack\.(namespace|image)
    traefik\.(docker|swarm)\.network
    traefik\.(http|tcp|udp)\.routers\.[\w-]+\.(entrypoints|service|middlewares|priority|tls\.certresolver)
    traefik\.(http|tcp|udp)\.services\.[\w-]+\.loadbalancer\.server\.(port|scheme)`.replace(/\s+/g, '|')})$`,
  'i',
);
const routingRule = /^traefik\.(http|tcp)\.routers\.[\w-]+\.rule$/i;
/** Matchers of headers and queries are missing here, because they may compare with a token. */
const harmlessMatchers = /\b(Host|HostSNI|HostRegexp|Path|PathPrefix|Method)\([^()]*\)/g;

export const isHarmlessLabel = (key: string, value: string): boolean =>
  value === '' ||
  isSwitch(value) ||
  harmlessLabel.test(key) ||
  (routingRule.test(key) && /^[\s()!&|]*$/.test(value.replace(harmlessMatchers, '')));

/** Labels keep their keys. */
export const labels: AllowList = { '*': (value, key) => (isHarmlessLabel(key, String(value)) ? value : leftOut) };

/** A health check that always passes. A check without a shell is dropped, because its image may have no `true`. */
export const healthTest: AllowList = (test) => {
  const [kind] = Array.isArray(test) ? (test as unknown[]) : [];
  return kind === 'NONE' ? ['NONE'] : kind === 'CMD-SHELL' ? ['CMD-SHELL', 'true'] : undefined;
};

/** Whether a word can be a variable's name. The lines of a multi-line value in an env file end up as names too. */
export const isVariableName = (word: string): boolean => /^[A-Za-z_][\w.-]*$/.test(word);

/** A placeholder that the swarm fills in for each task, such as `{{.Node.Hostname}}`. */
const template = /^\{\{\s*\.(Service|Node|Task)\.(ID|Name|Hostname|Slot)\s*\}\}$/;

/**
 * A container's environment with placeholder values. Switches, templates and the paths of its own secrets stay, since
 * databases don't start with a `…_FILE` variable that points nowhere.
 *
 * @param secrets the file names of the container's secrets
 */
export function environmentOf(
  variables: readonly (readonly [name: string, value: string])[],
  secrets: readonly string[],
): [string, string][] {
  const paths = secrets.map((file) => (file.startsWith('/') ? file : `/run/secrets/${file}`));
  return variables
    .filter(([name, value]) => isVariableName(name) && !/^=*$/.test(value))
    .map(([name, value]) => [name, isSwitch(value) || template.test(value) || paths.includes(value) ? value : leftOut]);
}
