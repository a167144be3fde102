import { isPlain } from './guards.ts';
import type { LabHeader, Twin } from '../port.ts';

/* Updates the imported swarms in labs that earlier versions saved or shared. */

/** Version 0.1.0 put a main configuration file in place of every config whose path ends in `nginx.conf`. */
const mainNginxFile = btoa('events {}\nhttp { server { listen 80; } }\n');

/** nginx includes the files of these folders in its `http` block, where it refuses `events`. */
const included = /(conf\.d|sites-enabled)\/[^/]*$/;

const at = (value: unknown, ...path: readonly string[]): unknown =>
  path.reduce((parent, key) => (isPlain(parent) ? parent[key] : undefined), value);

/** A header's imported swarm, with placeholders that today's programs start with. */
export function currentTwin({ emulator, twin }: LabHeader): Twin | undefined {
  if (!twin || emulator !== '0.1.0') return twin;
  // The specs have not been checked yet, and those in a link may have any shape.
  const mounts = twin.objects.services.flatMap(({ Spec }) => at(Spec, 'TaskTemplate', 'ContainerSpec', 'Configs'));
  const isIncluded = (id: string): boolean =>
    mounts.some((mount) => at(mount, 'ConfigID') === id && included.test(String(at(mount, 'File', 'Name'))));
  const configs = twin.objects.configs.map((config) =>
    at(config.Spec, 'Data') === mainNginxFile && isIncluded(config.ID)
      ? { ...config, Spec: { ...config.Spec, Data: btoa('# left-out\n') } }
      : config,
  );
  return { ...twin, objects: { ...twin.objects, configs } };
}
