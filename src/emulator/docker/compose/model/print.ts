import { printYaml } from '../../../text/yaml/print.ts';
import type { Dict } from '../../../text/yaml/value.ts';
import { byName } from '../../compose-file/print.ts';
import { composeFile } from './schema.ts';
import { withoutUnused } from './select.ts';
import { dictOf, extensionsOf, mapValues } from './shapes.ts';
import type { ComposeProject } from './types.ts';

/** The output of `docker compose config`. It is a Compose file again, so every `$` is escaped. */
export function printProject(project: ComposeProject, format: 'yaml' | 'json'): string {
  const used = withoutUnused(project) as unknown as Dict;
  const resolved = mapValues(dictOf(used['services']), (service) => ({ ...dictOf(service), env_file: [] }));
  const { name = '', services = {}, ...rest } = dictOf(composeFile.show({ ...used, services: resolved }, format));
  const text =
    format === 'yaml'
      ? printYaml({ name, services, ...rest })
      : json({ name, services, ...rest, ...extensionsOf(used) });
  return text.replaceAll('$', '$$$$');
}

/** Go sorts the keys, and escapes the characters that are special in HTML. */
const json = (content: Dict): string =>
  JSON.stringify(Object.fromEntries(byName(content)), null, 2).replace(
    /[<>&]/g,
    (c) => `\\u00${c.charCodeAt(0).toString(16)}`,
  );
