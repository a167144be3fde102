import { textOf } from '../../../text/yaml/value.ts';
import { toInteger } from '../../compose-file/interpolate.ts';
import { hasFields, partAt, textAt } from './parts.ts';
import { hostPath } from './paths.ts';
import {
  dictOf,
  embedded,
  expanded,
  list,
  map,
  parsed,
  refined,
  replaced,
  scalar,
  struct,
  text,
  textWith,
  type Shape,
} from './shapes.ts';
import { stringAs, withDefaults } from './short-forms.ts';
import {
  all,
  count,
  duration,
  firstOf,
  flag,
  fraction,
  hosts,
  labels,
  oneOf,
  oneOrMore,
  optionalCount,
  optionalDuration,
  pairs,
  path,
  size,
  textOrNumber,
  texts,
  uniqueTexts,
  variables,
} from './values.ts';

/* The shapes of `build` and `deploy`, and of what they share with a service. */

/** A file mode is an octal number, and printed as a string. */
const fileMode = parsed('number or string', (written, { content }) => {
  const mode = typeof content === 'string' ? Number.parseInt(written.replace(/^0o/, ''), 8) : toInteger(written);
  return `0${mode.toString(8)}`;
});

const fileReference = expanded(struct({ ...all('source target uid gid', text), mode: fileMode }), stringAs('source'));
export const fileReferences = (folder: string): Shape =>
  list(fileReference, (entry) => firstOf('target')(entry) || `${folder}/${firstOf('source')(entry)}`);

const limits = struct(all('soft hard', optionalCount), ['soft', 'hard']);
const nonZeroLimits = struct(all('soft hard', count));
export const ulimits: Shape = map({
  ...replaced(limits),
  read: (part) => (hasFields(part) ? limits : count).read(part),
  // JSON leaves out zeros.
  show(value, format) {
    if (format !== 'json') return limits.show(value, format);
    return value === 0 ? {} : nonZeroLimits.show(value, format);
  },
});

/** A folder, or else a repository, an image or another service. */
const context = textWith((written, { source }) =>
  /^([\w-]+:\/\/|git@|github\.com\/|service:)/.test(written) ? written : hostPath(source, written),
);

const sshKeys = pairs(scalar((part) => (part.content === null ? '' : textAt(path.read(part)))));
const ssh: Shape = {
  ...sshKeys,
  show: (keys, format) =>
    format === 'model'
      ? sshKeys.show(keys, format)
      : Object.entries(dictOf(keys)).map(([id, file]) => (file ? `${id}: ${textOf(file)}` : id)),
};

export const build: Shape = struct({
  context,
  ...all('dockerfile dockerfile_inline', text),
  entitlements: texts,
  args: variables,
  ...all('provenance sbom', textOrNumber),
  ssh,
  labels,
  ...all('cache_from cache_to', texts),
  no_cache: flag,
  no_cache_filter: oneOrMore(texts),
  additional_contexts: pairs(context),
  pull: flag,
  extra_hosts: hosts,
  ...all('isolation network target', text),
  secrets: list(fileReference),
  shm_size: size,
  tags: uniqueTexts,
  ulimits,
  platforms: texts,
  privileged: flag,
});

const updatePolicy = struct({
  parallelism: optionalCount,
  delay: duration,
  failure_action: text,
  monitor: duration,
  max_failure_ratio: fraction,
  order: oneOf('start-first stop-first'),
});

const deviceCount = parsed('integer or string', (written) => (/^all$/i.test(written) ? -1 : toInteger(written)), [0]);

/** A request without a count or IDs is for all devices. */
export const deviceRequests = (...required: readonly string[]): Shape =>
  list(
    refined(
      struct({ capabilities: texts, driver: text, count: deviceCount, device_ids: texts, options: labels }, required),
      (request) => (partAt(request, 'device_ids') ? request : withDefaults(request, { count: -1 })),
    ),
  );

const resources = struct({
  cpus: fraction,
  memory: size,
  pids: count,
  devices: deviceRequests('capabilities'),
  generic_resources: list(struct({ discrete_resource_spec: struct({ kind: text, value: optionalCount }) })),
});

export const deploy: Shape = struct({
  mode: text,
  replicas: optionalCount,
  labels,
  ...all('update_config rollback_config', updatePolicy),
  resources: embedded(all('limits reservations', resources)),
  restart_policy: struct({
    condition: text,
    delay: optionalDuration,
    max_attempts: optionalCount,
    window: optionalDuration,
  }),
  placement: embedded({
    constraints: texts,
    preferences: list(struct({ spread: text })),
    max_replicas_per_node: count,
  }),
  endpoint_mode: text,
});
