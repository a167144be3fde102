import type { Specs } from '../command.ts';
import { forOtherPlatforms, hidden, withoutEffect } from '../flags/declare.ts';
import { format, listFormat } from '../flags/formats.ts';

/** `docker image`: its commands and their flags as Docker 28.2.2 has them. */
export const imageSpecs: Specs = {
  build: {
    about: 'Build an image from a Dockerfile',
    use: '[OPTIONS] PATH | URL | -',
    args: [1, 1],
    also: 'docker builder build',
    flags: {
      '--add-host list': withoutEffect('Add a custom host-to-IP mapping ("host:ip")'),
      '--build-arg list': 'Set build-time variables',
      '--cache-from strings': withoutEffect('Images to consider as cache sources'),
      '--cgroup-parent string': withoutEffect('Set the parent cgroup for the "RUN" instructions during build'),
      '--compress': 'Compress the build context using gzip',
      '--cpu-period int': withoutEffect('Limit the CPU CFS (Completely Fair Scheduler) period'),
      '--cpu-quota int': withoutEffect('Limit the CPU CFS (Completely Fair Scheduler) quota'),
      '-c, --cpu-shares int': withoutEffect('CPU shares (relative weight)'),
      '--cpuset-cpus string': withoutEffect('CPUs in which to allow execution (0-3, 0,1)'),
      '--cpuset-mems string': withoutEffect('MEMs in which to allow execution (0-3, 0,1)'),
      '--disable-content-trust': 'Skip image verification (default true)',
      '-f, --file string': 'Name of the Dockerfile (Default is "PATH/Dockerfile")',
      '--force-rm': 'Always remove intermediate containers',
      '--iidfile string': withoutEffect('Write the image ID to the file'),
      '--isolation string': 'Container isolation technology',
      '--label list': 'Set metadata for an image',
      '-m, --memory bytes': withoutEffect('Memory limit'),
      '--memory-swap bytes': withoutEffect('Swap limit equal to memory plus swap: -1 to enable unlimited swap'),
      '--network string': 'Set the networking mode for the RUN instructions during build (default "default")',
      '--no-cache': 'Do not use cache when building the image',
      '--platform string': forOtherPlatforms('Set platform if server is multi-platform capable'),
      '--pull': 'Always attempt to pull a newer version of the image',
      '-q, --quiet': 'Suppress the build output and print image ID on success',
      '--rm': withoutEffect('Remove intermediate containers after a successful build (default true)', /^true$/),
      '--security-opt strings': withoutEffect('Security options'),
      '--shm-size bytes': withoutEffect('Size of "/dev/shm"'),
      '-t, --tag list': 'Name and optionally a tag in the "name:tag" format',
      '--target string': 'Set the target build stage to build.',
      '--ulimit ulimit': withoutEffect('Ulimit options (default [])'),
      '--squash': hidden('experimental'),
    },
  },
  history: {
    about: 'Show the history of an image',
    use: '[OPTIONS] IMAGE',
    args: [1, 1],
    flags: {
      '--format string': listFormat,
      '-H, --human': 'Print sizes and dates in human readable format (default true)',
      '--no-trunc': "Don't truncate output",
      '--platform string':
        'Show history for the given platform. Formatted as "os[/arch[/variant]]" (e.g., "linux/amd64")',
      '-q, --quiet': 'Only show image IDs',
    },
  },
  import: {
    about: 'Import the contents from a tarball to create a filesystem image',
    use: '[OPTIONS] file|URL|- [REPOSITORY[:TAG]]',
    args: [1],
    flags: {
      '-c, --change list': 'Apply Dockerfile instruction to the created image',
      '-m, --message string': withoutEffect('Set commit message for imported image'),
      '--platform string': forOtherPlatforms('Set platform if server is multi-platform capable'),
    },
  },
  inspect: {
    about: 'Display detailed information on one or more images',
    use: '[OPTIONS] IMAGE [IMAGE...]',
    args: [1],
    flags: {
      '-f, --format string': format,
      '--platform string':
        "Inspect a specific platform of the multi-platform image.\nIf the image or the server is not multi-platform capable, the command will error out if the platform does not match.\n'os[/arch[/variant]]': Explicit platform (eg. linux/amd64)",
    },
  },
  load: {
    about: 'Load an image from a tar archive or STDIN',
    use: '[OPTIONS]',
    args: [0, 0],
    flags: {
      '-i, --input string': 'Read from tar archive file, instead of STDIN',
      '--platform string': forOtherPlatforms(
        'Load only the given platform variant. Formatted as "os[/arch[/variant]]" (e.g., "linux/amd64")',
      ),
      '-q, --quiet': 'Suppress the load output',
    },
  },
  ls: {
    about: 'List images',
    use: '[OPTIONS] [REPOSITORY[:TAG]]',
    args: [0, 1],
    aliases: ['list'],
    flags: {
      '-a, --all': 'Show all images (default hides intermediate images)',
      '--digests': 'Show digests',
      '-f, --filter filter': 'Filter output based on conditions provided',
      '--format string': listFormat,
      '--no-trunc': "Don't truncate output",
      '-q, --quiet': 'Only show image IDs',
      '--tree': 'List multi-platform images as a tree (EXPERIMENTAL)',
    },
  },
  prune: {
    about: 'Remove unused images',
    use: '[OPTIONS]',
    args: [0, 0],
    flags: {
      '-a, --all': 'Remove all unused images, not just dangling ones',
      '--filter filter': 'Provide filter values (e.g. "until=<timestamp>")',
      '-f, --force': 'Do not prompt for confirmation',
    },
  },
  pull: {
    about: 'Download an image from a registry',
    use: '[OPTIONS] NAME[:TAG|@DIGEST]',
    args: [1, 1],
    flags: {
      '-a, --all-tags': 'Download all tagged images in the repository',
      '--disable-content-trust': 'Skip image verification (default true)',
      '--platform string': 'Set platform if server is multi-platform capable',
      '-q, --quiet': 'Suppress verbose output',
    },
  },
  push: {
    about: 'Upload an image to a registry',
    use: '[OPTIONS] NAME[:TAG]',
    args: [1, 1],
    flags: {
      '-a, --all-tags': 'Push all tags of an image to the repository',
      '--disable-content-trust': 'Skip image signing (default true)',
      '--platform string': forOtherPlatforms(
        "Push a platform-specific manifest as a single-platform image to the registry.\nImage index won't be pushed, meaning that other manifests, including attestations won't be preserved.\n'os[/arch[/variant]]': Explicit platform (eg. linux/amd64)",
      ),
      '-q, --quiet': 'Suppress verbose output',
    },
  },
  rm: {
    about: 'Remove one or more images',
    use: '[OPTIONS] IMAGE [IMAGE...]',
    args: [1],
    aliases: ['remove'],
    flags: {
      '-f, --force': 'Force removal of the image',
      '--no-prune': 'Do not delete untagged parents',
      '--platform strings':
        'Remove only the given platform variant. Formatted as "os[/arch[/variant]]" (e.g., "linux/amd64")',
    },
  },
  save: {
    about: 'Save one or more images to a tar archive (streamed to STDOUT by default)',
    use: '[OPTIONS] IMAGE [IMAGE...]',
    args: [1],
    flags: {
      '-o, --output string': 'Write to a file, instead of STDOUT',
      '--platform string': forOtherPlatforms(
        'Save only the given platform variant. Formatted as "os[/arch[/variant]]" (e.g., "linux/amd64")',
      ),
    },
  },
  tag: {
    about: 'Create a tag TARGET_IMAGE that refers to SOURCE_IMAGE',
    use: 'SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]',
    args: [2, 2],
  },
};
