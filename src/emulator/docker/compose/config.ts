import { printYaml } from '../../text/yaml/print.ts';
import { textOf, type Dict } from '../../text/yaml/value.ts';
import type { Call, Command } from '../command.ts';
import { byName } from '../compose-file/print.ts';
import { Failure } from '../failure.ts';
import { writeLocalFile } from '../local-files.ts';
import { loadModel, withEnvFiles, type Model } from './model/load.ts';
import { composeFile } from './model/schema.ts';
import { checkConsistency, enabledServices, profilesOf, reducedTo, withDependencies } from './model/select.ts';
import { dictOf, extensionsOf } from './model/shapes.ts';
import { activeProfiles } from './sources.ts';

const refusedFlags =
  'hash lock-image-digests no-env-resolution no-interpolate no-normalize resolve-image-digests variables'.split(' ');

/** The lines that a flag such as `--services` asks for; undefined without such a flag. */
function listing({ self, flags }: Call, model: Model, reduced: Dict): string[] | undefined {
  const services = Object.entries(dictOf(reduced['services']));
  if (flags.is('services')) return services.map(([name]) => name);
  if (flags.is('volumes')) return Object.keys(dictOf(reduced['volumes']));
  if (flags.is('profiles'))
    return [...new Set(Object.values(dictOf(model.content['services'])).map(dictOf).flatMap(profilesOf))].sort();
  if (flags.is('images'))
    return services.map(([name, each]) => textOf(dictOf(each)['image'] ?? `${model.name}-${name}`));
  return flags.is('environment') ? [...self.env].map(([name, value]) => `${name}=${value}`).sort() : undefined;
}

function printed(content: Dict, format: string): string {
  if (format !== 'yaml' && format !== 'json') throw new Failure(`unsupported format ${JSON.stringify(format)}`);
  const { name = '', services = {}, ...rest } = dictOf(composeFile.show(content, format));
  if (format === 'yaml') return printYaml({ name, services, ...rest });
  const sorted = Object.fromEntries(byName({ name, services, ...rest, ...extensionsOf(content) }));
  // Go escapes the characters that are special in HTML.
  return JSON.stringify(sorted, null, 2).replace(/[<>&]/g, (c) => `\\u00${c.charCodeAt(0).toString(16)}`);
}

/** `docker compose config`. Its output follows the Compose specification, which `docker stack deploy` only partly accepts. */
export const config: Command = function* (call) {
  const { self, flags, args } = call;
  const refused = refusedFlags.find((name) => (name === 'hash' ? flags.text(name) !== '' : flags.is(name)));
  if (refused !== undefined) throw new Failure(`docker compose config --${refused} is not emulated by Swarmbox`);
  const model = yield* loadModel(call);
  const enabled = enabledServices(model.content, activeProfiles(call), args);
  if (!flags.is('no-consistency')) checkConsistency(model.content, enabled);
  const services = withDependencies(enabled, flags.is('services') || flags.is('volumes') ? [] : args);
  const lines = listing(call, model, reducedTo(model.content, services));
  if (lines) {
    if (!flags.is('quiet')) yield* self.print(lines.map((line) => `${line}\n`).join(''));
    return;
  }
  for (const [name, service] of services) services.set(name, yield* withEnvFiles(call, model, service));
  // The output is a Compose file again, so every `$` is escaped.
  const text = printed(reducedTo(model.content, services), flags.text('format') || 'yaml').replaceAll('$', '$$$$');
  if (flags.is('quiet')) return;
  yield* flags.text('output') === '' ? self.print(text) : writeLocalFile(self, flags.text('output'), text);
};
