import { refuseFlags } from '../flags/parse.ts';
import { Failure, messageOf } from '../failure.ts';
import { parseImage } from '../images.ts';
import { writeLocalFile } from '../local-files.ts';
import type { Call, Command } from '../command.ts';
import { inputsOf } from './context.ts';
import { push } from './push.ts';
import { displayOf, solve } from './session.ts';

const deprecated: Readonly<Record<string, string>> = {
  isolation: 'isolation flag is deprecated with BuildKit.',
  'security-opt': 'security-opt flag is deprecated. "RUN --security=insecure" should be used with BuildKit.',
  squash:
    'experimental flag squash is removed with BuildKit. You should squash inside build using a multi-stage Dockerfile for efficiency.',
};

/** `docker build` with buildx 0.24.0. */
export const build: Command = function* (call) {
  const { self, flags, args } = call;
  checkFlags(call);
  for (const [name, text] of Object.entries(deprecated)) if (flags.has(name)) yield* self.printError(`WARN: ${text}\n`);
  const quiet = flags.is('quiet');
  const display = displayOf(self, quiet ? 'quiet' : flags.text('progress', 'auto'), self.stderr);
  const id = yield* solve(call, display, function* () {
    const t = tagsOf(flags.all('tag'));
    return {
      inputs: yield* inputsOf(self, args[0] as string, flags.text('file')),
      query: {
        t,
        buildargs: valuesText(flags.all('build-arg'), (name) => self.env.get(name)),
        labels: valuesText(flags.all('label'), () => ''),
        extrahosts: flags.all('add-host').join(','),
        target: flags.text('target'),
        nocache: flags.is('no-cache'),
        pull: flags.is('pull'),
        networkmode: flags.text('network'),
      },
    };
  });
  if (flags.is('push')) for (const tag of flags.all('tag')) yield* push(call, display, tag);
  yield* display.end();
  if (display.quiet) yield* self.print(`${id}\n`);
  const path = flags.text('iidfile');
  if (path !== '') yield* writeLocalFile(self, path, id, (problem) => `ERROR: writing image ID file: ${problem}`);
};

function checkFlags({ flags }: Call): void {
  refuseFlags(flags, 'docker buildx build');
  const attested = ['attest', 'provenance', 'sbom'].some((name) => flags.has(name) && flags.text(name) !== 'false');
  if (attested)
    throw new Failure(
      'ERROR: Attestation is not supported for the docker driver. Switch to a different driver, or turn on the containerd image store, and try again.\nLearn more at https://docs.docker.com/go/attestations/',
    );
  const platform = flags
    .all('platform')
    .find((each) => !['linux/amd64', 'linux', 'amd64', 'linux/x86_64'].includes(each));
  if (platform) throw new Failure(`docker: building for '${platform}' is not emulated by Swarmbox`);
  const output = flags.all('output').find((each) => !/^(?:type=)?(?:docker|image)$/.test(each));
  if (output) throw new Failure(`docker: 'docker buildx build --output ${output}' is not emulated by Swarmbox`);
  if (flags.is('push') && !flags.has('tag')) throw new Failure('ERROR: tag is needed when pushing to registry');
  const network = flags.text('network', 'default');
  if (!['default', 'host', 'none', ''].includes(network))
    throw new Failure(
      `ERROR: network mode ${JSON.stringify(network)} not supported by buildkit - you can define a custom network for your builder using the network driver-opt in buildx create`,
    );
  const progress = flags.text('progress', 'auto');
  if (flags.is('quiet') && !['auto', 'quiet'].includes(progress))
    throw new Failure(`ERROR: progress=${progress} and quiet cannot be used together`);
  if (progress === 'rawjson') throw new Failure("docker: '--progress=rawjson' is not emulated by Swarmbox");
  if (!['auto', 'quiet', 'plain', 'tty', ''].includes(progress))
    throw new Failure(`ERROR: invalid progress mode ${progress}`);
}

function tagsOf(tags: readonly string[]): string {
  for (const tag of tags)
    try {
      parseImage(tag);
    } catch (error) {
      const why = messageOf(error).replace(/^.*repository name \(.*\) must/, 'repository name must');
      throw new Failure(`invalid tag ${JSON.stringify(tag)}: ${why}`);
    }
  return tags.join(',');
}

/** `NAME=value` texts as a JSON object; `otherwise` returns the value for a name without one. */
export function valuesText(pairs: readonly string[], otherwise: (name: string) => string | undefined): string {
  const values: Record<string, string> = {};
  for (const pair of pairs) {
    const at = pair.indexOf('=');
    const name = at < 0 ? pair : pair.slice(0, at);
    if (name === '') throw new Failure(`invalid key-value pair ${JSON.stringify(pair)}: empty key`);
    const value = at < 0 ? otherwise(name) : pair.slice(at + 1);
    if (value !== undefined) values[name] = value;
  }
  return pairs.length > 0 ? JSON.stringify(values) : '';
}
