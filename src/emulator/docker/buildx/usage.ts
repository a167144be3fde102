import type { Specs } from '../command.ts';
import { refused, withoutEffect } from '../flags/declare.ts';

const builder = 'Override the configured builder instance';
const debug = 'Enable debug logging';

/** `docker buildx`: the commands of buildx 0.24.0 and their flags, hidden ones last. */
export const buildxSpecs: Specs = {
  build: {
    about: 'Start a build',
    use: '[OPTIONS] PATH | URL | -',
    args: [1, 1],
    aliases: ['b'],
    flags: {
      '--add-host strings': 'Add a custom host-to-IP mapping (format: "host:ip")',
      '--allow stringArray': withoutEffect(
        'Allow extra privileged entitlement (e.g., "network.host", "security.insecure")',
      ),
      '--annotation stringArray': refused('Add annotation to the image'),
      '--attest stringArray': 'Attestation parameters (format: "type=sbom,generator=image")',
      '--build-arg stringArray': 'Set build-time variables',
      '--build-context stringArray': refused('Additional build contexts (e.g., name=path)'),
      '--builder string': withoutEffect(builder),
      '--cache-from stringArray': withoutEffect(
        'External cache sources (e.g., "user/app:cache", "type=local,src=path/to/dir")',
      ),
      '--cache-to stringArray': refused(
        'Cache export destinations (e.g., "user/app:cache", "type=local,dest=path/to/dir")',
      ),
      '--call string': refused('Set method for evaluating build ("check", "outline", "targets") (default "build")'),
      '--cgroup-parent string': withoutEffect('Set the parent cgroup for the "RUN" instructions during build'),
      '--check': refused('Shorthand for "--call=check"'),
      '-D, --debug': withoutEffect(debug),
      '-f, --file string': 'Name of the Dockerfile (default: "PATH/Dockerfile")',
      '--iidfile string': 'Write the image ID to a file',
      '--label stringArray': 'Set metadata for an image',
      '--load': 'Shorthand for "--output=type=docker"',
      '--metadata-file string': refused('Write build result metadata to a file'),
      '--network string': 'Set the networking mode for the "RUN" instructions during build (default "default")',
      '--no-cache': 'Do not use cache when building the image',
      '--no-cache-filter stringArray': refused('Do not cache specified stages'),
      '-o, --output stringArray': 'Output destination (format: "type=local,dest=path")',
      '--platform stringArray': 'Set target platform for build',
      '--progress string':
        'Set type of progress output ("auto", "quiet", "plain", "tty", "rawjson"). Use plain to show container output (default "auto")',
      '--provenance string': 'Shorthand for "--attest=type=provenance"',
      '--pull': 'Always attempt to pull all referenced images',
      '--push': 'Shorthand for "--output=type=registry"',
      '-q, --quiet': 'Suppress the build output and print image ID on success',
      '--sbom string': 'Shorthand for "--attest=type=sbom"',
      '--secret stringArray': refused('Secret to expose to the build (format: "id=mysecret[,src=/local/secret]")'),
      '--shm-size bytes': withoutEffect('Shared memory size for build containers'),
      '--ssh stringArray': refused(
        'SSH agent socket or keys to expose to the build (format: "default|<id>[=<socket>|<key>[,<key>]]")',
      ),
      '-t, --tag stringArray': 'Name and optionally a tag (format: "name:tag")',
      '--target string': 'Set the target build stage to build',
      '--ulimit ulimit': withoutEffect('Ulimit options (default [])'),
      '--compress': '',
      '--cpu-period int': '',
      '--cpu-quota int': '',
      '-c, --cpu-shares int': '',
      '--cpuset-cpus string': '',
      '--cpuset-mems string': '',
      '--force-rm': '',
      '--isolation string': '',
      '-m, --memory string': '',
      '--memory-swap string': '',
      '--rm': '',
      '--security-opt strings': withoutEffect(''),
      '--squash': withoutEffect(''),
    },
  },
  bake: {
    about: 'Build from a file',
    use: '[OPTIONS] [TARGET...]',
    args: [0],
    aliases: ['f'],
  },
  create: {
    about: 'Create a new builder instance',
    use: '[OPTIONS] [CONTEXT|ENDPOINT]',
    args: [0, 1],
  },
  du: {
    about: 'Disk usage',
    use: '',
    args: [0, 0],
    flags: {
      '--builder string': withoutEffect(builder),
      '-D, --debug': withoutEffect(debug),
      '--filter filter': withoutEffect('Provide filter values'),
      '--verbose': withoutEffect('Provide a more verbose output'),
    },
  },
  imagetools: {
    about: 'Commands to work on images in registry',
    use: '',
    args: [0],
  },
  inspect: {
    about: 'Inspect current builder instance',
    use: '[NAME]',
    args: [0, 1],
    flags: {
      '--bootstrap': 'Ensure builder has booted before inspecting',
      '--builder string': builder,
      '-D, --debug': debug,
    },
  },
  ls: {
    about: 'List builder instances',
    use: '',
    args: [0, 0],
    flags: {
      '-D, --debug': withoutEffect(debug),
      '--format string': withoutEffect('Format the output (default "table")', /^table$/),
      '--no-trunc': withoutEffect("Don't truncate output"),
    },
  },
  prune: {
    about: 'Remove build cache',
    use: '',
    args: [0, 0],
    flags: {
      '-a, --all': 'Include internal/frontend images',
      '--builder string': withoutEffect(builder),
      '-D, --debug': withoutEffect(debug),
      '--filter filter': withoutEffect('Provide filter values (e.g., "until=24h")'),
      '-f, --force': 'Do not prompt for confirmation',
      '--max-used-space bytes': withoutEffect('Maximum amount of disk space allowed to keep for cache'),
      '--min-free-space bytes': withoutEffect('Target amount of free disk space after pruning'),
      '--reserved-space bytes': withoutEffect('Amount of disk space always allowed to keep for cache'),
      '--verbose': withoutEffect('Provide a more verbose output'),
      '--keep-storage bytes': withoutEffect(''),
    },
  },
  rm: {
    about: 'Remove one or more builder instances',
    use: '[OPTIONS] [NAME] [NAME...]',
    args: [0],
  },
  stop: {
    about: 'Stop builder instance',
    use: '[NAME]',
    args: [0, 1],
  },
  use: {
    about: 'Set the current builder instance',
    use: '[OPTIONS] NAME',
    args: [1, 1],
  },
  version: {
    about: 'Show buildx version information',
    use: '',
    args: [0, 0],
  },
};
