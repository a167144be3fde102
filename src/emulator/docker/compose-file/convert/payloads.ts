import type { ConfigReference, ConfigSpec, SecretReference, SecretSpec } from '../../../api/index.ts';
import type { Co } from '../../../sim/index.ts';
import { toBase64 } from '../../../text/base64.ts';
import { resolveConfigs, resolveSecrets } from '../../service/options/files.ts';
import type { Call } from '../../command.ts';
import { readInput } from '../../local-files.ts';
import type { ComposeFile, ComposeService, FileReference, Section } from '../types.ts';
import { labelled, scoped } from './names.ts';

/** Secrets or configs to create, with the content of their files. Throws Failure for a missing file. */
export function* payloadsOf(call: Call, stack: string, files: Section<ComposeFile>): Co<(SecretSpec & ConfigSpec)[]> {
  const specs: (SecretSpec & ConfigSpec)[] = [];
  for (const [
    key,
    { external, name, file = '', labels, driver, driver_opts: options, template_driver: template },
  ] of Object.entries(files)) {
    if (external) continue;
    const data = driver ? '' : yield* readInput(call.self, file);
    specs.push({
      Name: name ?? scoped(stack, key),
      Labels: labelled(stack, labels),
      Data: toBase64(data),
      ...(driver ? { Driver: { Name: driver, ...(options ? { Options: options } : {}) } } : {}),
      ...(template ? { Templating: { Name: template } } : {}),
    });
  }
  return specs;
}

const byName = <T>(list: readonly T[], name: (entry: T) => string): T[] =>
  [...list].sort((a, b) => (name(a) < name(b) ? -1 : name(a) > name(b) ? 1 : 0));

/** A service's secrets with their IDs in the swarm. */
export function* secretsOf(
  { api }: Call,
  stack: string,
  { secrets = [] }: ComposeService,
  files: Section<ComposeFile>,
): Co<SecretReference[]> {
  if (secrets.length === 0) return [];
  const wanted = secrets.map((each) => {
    const { name, file } = reference('secret', stack, each, files);
    return { File: file, SecretID: '', SecretName: name };
  });
  return byName(yield* resolveSecrets(api, wanted), ({ SecretName }) => SecretName);
}

/** A service's configs with their IDs in the swarm. */
export function* configsOf(
  { api }: Call,
  stack: string,
  { configs = [] }: ComposeService,
  files: Section<ComposeFile>,
): Co<ConfigReference[]> {
  if (configs.length === 0) return [];
  const wanted = configs.map((each) => {
    const { name, file } = reference('config', stack, each, files);
    return { File: file, ConfigID: '', ConfigName: name };
  });
  return byName(yield* resolveConfigs(api, wanted), ({ ConfigName }) => ConfigName);
}

/** The swarm's secret or config that a service refers to. Throws Error if the file does not define it. */
export function reference(
  kind: string,
  stack: string,
  { source = '', target, uid = '0', gid = '0', mode = 0o444 }: FileReference,
  files: Section<ComposeFile>,
): { name: string; file: { Name: string; UID: string; GID: string; Mode: number } } {
  const file = files[source];
  if (!file) throw new Error(`undefined ${kind} ${JSON.stringify(source)}`);
  return { name: file.name ?? scoped(stack, source), file: { Name: target ?? source, UID: uid, GID: gid, Mode: mode } };
}
