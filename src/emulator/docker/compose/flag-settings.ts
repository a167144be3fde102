import type { HostConfig } from '../../api/index.ts';
import type { Call } from '../command.ts';
import { settingsIn } from '../compose-file/settings.ts';
import { hostConfigOf } from '../container/host-config.ts';
import { containerTypes } from '../container/types.ts';
import { Failure, messageOf } from '../failure.ts';
import { Flags } from '../flags/flags.ts';
import { typeOf } from '../flags/types.ts';
import { flagKeys } from './keys.ts';
import type { ProjectService } from './project.ts';

/** The flags of `docker create` that a service's keys stand for. Throws Failure for an invalid value. */
export function flagsFor({ name, spec }: Pick<ProjectService, 'name' | 'spec'>): Flags {
  const settings = settingsIn(`services.${name}`, spec, flagKeys);
  const flags = new Flags();
  // Compose has more forms for keys without effect than their flags have, such as `pid: service:db`.
  for (const { path, flag, text } of settings.filter((each) => each.flag.effect !== 'none'))
    try {
      flags.add(flag.name, (containerTypes[flag.name] ?? typeOf(flag))(text));
    } catch (error) {
      throw new Failure(`${path}: ${messageOf(error)}`);
    }
  return flags;
}

/** The fields of a container's `HostConfig` that flags change. Compose doesn't send the client's defaults. */
export function changedBy(call: Call, flags: Flags): HostConfig {
  const defaults = new Map(Object.entries(hostConfigOf({ ...call, flags: new Flags() }, [], {})));
  const fields = Object.entries(hostConfigOf({ ...call, flags }, [], {}));
  return Object.fromEntries(
    fields.filter(([key, value]) => JSON.stringify(value) !== JSON.stringify(defaults.get(key))),
  );
}
