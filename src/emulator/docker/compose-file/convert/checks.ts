import { allowedValues } from '../../../api/index.ts';
import { cpus } from '../../flags/numbers.ts';
import type { Compose, ComposeService, Deploy } from '../types.ts';
import { checkVolumes } from './mounts.ts';
import { attachmentsOf } from './networks.ts';

/** The values of `restart` in the first versions of the format. */
const restarts = ['no', 'always', 'unless-stopped', 'on-failure'];

/**
 * Refuses settings that contradict each other, or name what the file does not define. Throws Error for the first mistake, in the
 * order in which the client looks for them.
 */
export function check(service: ComposeService, { networks, volumes }: Compose): void {
  const { deploy = {}, healthcheck: health } = service;
  checkMode(deploy);
  checkVolumes(service.volumes ?? [], volumes);
  for (const given of [deploy.resources?.limits, deploy.resources?.reservations]) if (given?.cpus) cpus(given.cpus);
  if (service.restart && !deploy.restart_policy) checkRestart(service.restart);
  if (health?.disable && health.test) throw new Error("test and disable can't be set at the same time");
  for (const name of Object.keys(attachmentsOf(service)))
    if (!(name in networks) && name !== 'default') throw new Error(`undefined network ${JSON.stringify(name)}`);
  checkCredentials(service);
}

function checkMode({ mode, replicas }: Deploy): void {
  if (!mode) return;
  if (!allowedValues.mode.some((each) => each === mode)) throw new Error(`Unknown mode: ${mode}`);
  if (mode.startsWith('global') && replicas !== undefined)
    throw new Error('replicas can only be used with replicated or replicated-job mode');
}

function checkRestart(restart: string): void {
  const [name = '', attempts = '0', ...more] = restart.split(':');
  const format = 'invalid restart policy format';
  if (name === '') throw new Error(`${format}: no policy provided before colon`);
  if (more.length > 0) throw new Error(format);
  if (!/^-?\d+$/.test(attempts)) throw new Error(`${format}: maximum retry count must be an integer`);
  if (!restarts.includes(name)) throw new Error(`unknown restart policy: ${restart}`);
}

/** The credential spec of a Windows service has one source only. */
function checkCredentials({ credential_spec: spec = {} }: ComposeService): void {
  const given = (['Config', 'File', 'Registry'] as const)
    .filter((source) => spec[source.toLowerCase() as keyof typeof spec])
    .map((source) => JSON.stringify(source));
  if (given.length < 2) return;
  const last = given.pop() ?? '';
  const names = given.length === 1 ? `${given.join('')} and ${last}` : `${given.join(', ')}, and ${last}`;
  throw new Error(`invalid credential spec: cannot specify both ${names}`);
}
