import type { Call, Command } from '../command.ts';
import { Failure } from '../failure.ts';
import { writeLocalFile } from '../local-files.ts';
import { printProject } from './model/print.ts';
import { withDependencies, withoutUnused } from './model/select.ts';
import type { ComposeProject, ResolvedProject } from './model/types.ts';
import { readOnHost } from './read-on-host.ts';

const refusedFlags =
  'hash lock-image-digests no-env-resolution no-interpolate no-normalize resolve-image-digests variables'.split(' ');

const listings: Readonly<Record<string, (chosen: ComposeProject, whole: ResolvedProject) => string[]>> = {
  services: ({ services }) => Object.keys(services),
  volumes: (chosen) => Object.keys(withoutUnused(chosen).volumes),
  profiles(_, { project, disabledServices }) {
    const services = Object.values({ ...project.services, ...disabledServices });
    return [...new Set(services.flatMap(({ profiles = [] }) => profiles))].sort();
  },
  images: ({ name, services }) => Object.entries(services).map(([key, { image }]) => image ?? `${name}-${key}`),
  environment: (_, { variables }) => [...variables].map(([name, value]) => `${name}=${value}`).sort(),
};

function chosenOf({ flags, args }: Call, { project }: ResolvedProject): ComposeProject {
  const names = flags.is('services') || flags.is('volumes') ? [] : args;
  const services = withDependencies(new Map(Object.entries(project.services)), names);
  return { ...project, services: Object.fromEntries(services) };
}

/** `docker compose config`. Its output follows the Compose specification, which `docker stack deploy` only partly accepts. */
export const config: Command = function* (call) {
  const { self, flags } = call;
  const refused = refusedFlags.find((name) => (name === 'hash' ? flags.text(name) !== '' : flags.is(name)));
  if (refused !== undefined) throw new Failure(`docker compose config --${refused} is not emulated by Swarmbox`);
  const listing = Object.entries(listings).find(([flag]) => flags.is(flag))?.[1];
  const whole = yield* readOnHost(call, {
    readsFilesOf: listing ? 'none' : 'named',
    resolvesPaths: !flags.is('no-path-resolution'),
    checksConsistency: !flags.is('no-consistency'),
  });
  const chosen = chosenOf(call, whole);
  if (listing) {
    if (!flags.is('quiet'))
      yield* self.print(
        listing(chosen, whole)
          .map((line) => `${line}\n`)
          .join(''),
      );
    return;
  }
  const format = flags.text('format') || 'yaml';
  if (format !== 'yaml' && format !== 'json') throw new Failure(`unsupported format ${JSON.stringify(format)}`);
  if (flags.is('quiet')) return;
  const text = printProject(chosen, format);
  yield* flags.text('output') === '' ? self.print(text) : writeLocalFile(self, flags.text('output'), text);
};
