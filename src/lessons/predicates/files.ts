import type { ContainerView, View } from '../../lab/index.ts';
import { runningTasks, serviceNamed } from './lookup.ts';
import { messages } from './messages.ts';
import { met, stateless, unmet, type Predicate } from './predicate.ts';
import { mountsOf } from './resources.ts';

/* Checks on secrets, configs, and the content of files in volumes and configs. The view never holds the content of secrets. */

/** The Engine API encodes a config's data in base64. */
const decoded = (data: string): string =>
  new TextDecoder().decode(Uint8Array.from(atob(data), (byte) => byte.charCodeAt(0)));

/** The text of a config. */
export function configText(now: View, name: string): string | undefined {
  const found = Object.values(now.swarm?.configs ?? {}).find((each) => each.name === name);
  return found && decoded(found.data);
}

/** The text of the file at an absolute path in a container; undefined when the path is not in a volume. */
function inVolume(now: View, container: ContainerView, path: string): string | undefined {
  const mount = container.mounts.find(
    ({ Type, Destination }) => Type === 'volume' && path.startsWith(`${Destination}/`),
  );
  return mount && now.hosts[container.host]?.volumeFiles[`${mount.Name ?? ''}${path.slice(mount.Destination.length)}`];
}

/** In every running task of the service, the file at an absolute path contains a text. Works for volumes and configs. */
export function file(S: string, path: string, text: string): Predicate {
  return stateless(`file(${S},${path}~${text})`, (now) => {
    const service = serviceNamed(now, S);
    if (!service) return unmet(messages.missing, { S });
    const config = mountsOf(service, 'config').find(({ target }) => target === path)?.source;
    const given = config === undefined ? undefined : configText(now, config);
    const tasks = runningTasks(now, S);
    const holds = tasks.every(({ containerId, upToDate }) => {
      const container = now.containers[containerId ?? ''];
      const found = upToDate && given !== undefined ? given : container && inVolume(now, container, path);
      return found?.includes(text) ?? false;
    });
    return holds && tasks.length > 0 ? met : unmet(messages.file, { S, target: path, have: text });
  });
}

/** On some host, a file in the volume contains a text. The volume need not be in use. */
export function stored(V: string, path: string, text: string): Predicate {
  return stateless(`vol(${V},${path}~${text})`, (now) =>
    Object.values(now.hosts).some((host) => host.volumeFiles[V + path]?.includes(text))
      ? met
      : unmet(messages.noFile, { V, target: path, have: text }),
  );
}

/** The secret exists. */
export function secret(V: string): Predicate {
  return stateless(`secret(${V})`, (now) => (hasSecret(now, V) ? met : unmet(messages.noSecret, { V })));
}

/** The secret does not exist. */
export function noSecret(V: string): Predicate {
  return stateless(`!secret(${V})`, (now) => (hasSecret(now, V) ? unmet(messages.secretLeft, { V }) : met));
}

const hasSecret = (now: View, name: string): boolean =>
  Object.values(now.swarm?.secrets ?? {}).some((each) => each.name === name);

/** The config exists and contains a text. */
export function config(V: string, text = ''): Predicate {
  return stateless(text === '' ? `config(${V})` : `config(${V}~${text})`, (now) => {
    const found = configText(now, V);
    if (found === undefined) return unmet(messages.noConfig, { V });
    return found.includes(text) ? met : unmet(messages.configText, { V, have: text });
  });
}

/** The service does not use the secret or config. */
export function without(S: string, kind: 'secret' | 'config', source: string): Predicate {
  return stateless(`!mounted(${S},${kind} ${source})`, (now) => {
    const service = serviceNamed(now, S);
    if (!service) return unmet(messages.missing, { S });
    return mountsOf(service, kind).some((each) => each.source === source)
      ? unmet(messages.stillMounted, { S, V: source })
      : met;
  });
}

/** Environment variables that hold a password itself, not the path of a file that holds it (`…_FILE`). */
const carriesPassword = /^\w*(PASSWORD|PASSWD|PASS)=/i;
/** Variables that make a database do without the password that it was given, such as `MYSQL_ALLOW_EMPTY_PASSWORD`. */
const ignoresPassword = /^\w*(ALLOW_EMPTY|RANDOM)_\w*PASSWORD=/i;

/** No environment variable of the service holds a password, or makes it do without the right one. */
export function noPasswordInEnv(S: string): Predicate {
  return stateless(`!env(${S},password)`, (now) => {
    const service = serviceNamed(now, S);
    if (!service) return unmet(messages.missing, { S });
    const line = service.spec.TaskTemplate.ContainerSpec?.Env?.find((each) => carriesPassword.test(each));
    if (line === undefined) return met;
    const message = ignoresPassword.test(line) ? messages.otherPassword : messages.inEnv;
    return unmet(message, { S, what: line.split('=')[0] ?? '' });
  });
}
