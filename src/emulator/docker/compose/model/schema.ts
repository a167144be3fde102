import { changeField, textAt } from './parts.ts';
import { service } from './service.ts';
import {
  embedded,
  expanded,
  extension,
  list,
  map,
  newer,
  refined,
  refuseKeys,
  replaced,
  struct,
  text,
  type Shape,
} from './shapes.ts';
import { stringAs, withoutExternalName } from './short-forms.ts';
import { all, count, firstOf, flag, labels, oneOrMore, optionalFlag, path, texts } from './values.ts';

/* The top level of a Compose file, in the order in which `docker compose config` prints it. */

const addressPool = struct({ ...all('subnet gateway ip_range', text), aux_addresses: labels });

const network = struct({
  ...all('name driver', text),
  driver_opts: labels,
  ipam: embedded({ driver: text, config: list(addressPool, firstOf('subnet')), options: labels }),
  ...all('external internal attachable', flag),
  labels,
  ...all('enable_ipv4 enable_ipv6', optionalFlag),
});

/** The `device` of a local volume that binds a folder is a path on the host. */
const volume = refined(struct({ ...all('name driver', text), driver_opts: labels, external: flag, labels }), (part) =>
  textAt(part, 'driver') === 'local' && textAt(part, 'driver_opts', 'o') === 'bind'
    ? changeField(part, 'driver_opts', (options) => changeField(options, 'device', path.read))
    : part,
);

const file = struct({
  name: text,
  file: path,
  ...all('environment content', text),
  external: flag,
  labels,
  driver: text,
  driver_opts: labels,
  template_driver: text,
});

const model = struct({ ...all('name model', text), context_size: count, runtime_flags: replaced(texts) }, ['model']);

const section = (entry: Shape): Shape =>
  expanded(map(entry), (part) => {
    refuseKeys(part, (name) => /^[\w.-]+$/.test(name));
    return part;
  });

const resources = (resource: Shape): Shape => section(expanded(resource, withoutExternalName));

/** Compose leaves this section out of JSON. */
const models = section(model);

const include = expanded(
  struct({ ...all('path env_file', oneOrMore(texts)), project_directory: text }),
  stringAs('path'),
);

export const composeFile: Shape = struct({
  version: { ...text, show: () => undefined },
  name: text,
  services: section(service),
  // `up` starts none of them and no service can depend on one, so only their names matter.
  jobs: newer(section(extension)),
  networks: resources(network),
  volumes: resources(volume),
  ...all('secrets configs', resources(file)),
  models: { ...models, show: (value, format) => (format === 'json' ? undefined : models.show(value, format)) },
  include: list(include),
});
