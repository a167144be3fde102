import type { Swarm } from '../../api/index.ts';
import type { Process } from '../../host/index.ts';
import { Failure } from '../failure.ts';
import { accessFile } from '../local-files.ts';
import type { Command } from '../command.ts';
import { waitOnRotation } from './rotation.ts';
import { clusterSpec } from './spec.ts';

/** `docker swarm ca`: shows the root certificate, or replaces it. */
export const ca: Command = function* ({ self, api, flags }) {
  for (const flag of ['ca-cert', 'ca-key']) if (flags.has(flag)) checkPem(self, flag, flags.text(flag));
  const swarm = yield* api.get<Swarm>('/swarm');
  if (!flags.is('rotate')) {
    for (const flag of ['ca-cert', 'ca-key', 'cert-expiry', 'external-ca'])
      if (flags.has(flag)) throw new Failure(`\`--${flag}\` flag requires the \`--rotate\` flag to update the CA`);
    return yield* self.print(`${trustRoot(swarm)}\n`);
  }
  if (flags.has('external-ca') && !flags.has('ca-cert'))
    throw new Failure(
      "rotating to an external CA requires the `--ca-cert` flag to specify the external CA's cert - to add an external CA with the current root CA certificate, use the `update` command instead",
    );
  if (flags.has('ca-cert') && !flags.has('external-ca') && !flags.has('ca-key'))
    throw new Failure('the --ca-cert flag requires that a --ca-key flag and/or --external-ca flag be provided as well');
  if (flags.has('ca-cert') || flags.has('ca-key')) throw new Failure('CA certificates from files are not emulated');
  const spec = clusterSpec(flags, swarm.Spec);
  const rotated = { ...spec, CAConfig: { ...spec.CAConfig, ForceRotate: (spec.CAConfig.ForceRotate ?? 0) + 1 } };
  yield* api.post('/swarm/update', rotated, { version: swarm.Version.Index });
  if (flags.is('detach')) return;
  yield* waitOnRotation(self, api, flags.is('quiet'));
  if (!flags.is('quiet')) yield* self.print(`${trustRoot(yield* api.get<Swarm>('/swarm'))}\n`);
};

/**
 * Throws Failure for a file that holds no certificate or key; the real client reads the file while it parses its flags.
 */
function checkPem(self: Process, flag: string, path: string): void {
  const usage = "Usage:  docker swarm ca [OPTIONS]\n\nRun 'docker swarm ca --help' for more information";
  try {
    const text = accessFile('read', path, () => self.space.files.readFile(self.resolve(path)));
    if (!/^-----BEGIN ([^-\n]+)-----\n[^]*^-----END \1-----/m.test(text))
      throw new Failure('file contents must be in PEM format');
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    throw new Failure(
      `invalid argument ${JSON.stringify(path)} for "--${flag}" flag: ${error.message}\n\n${usage}`,
      125,
    );
  }
}

function trustRoot(swarm: Swarm): string {
  const root = swarm.TLSInfo.TrustRoot.trim();
  if (root === '') throw new Failure('No CA information available');
  return root;
}
