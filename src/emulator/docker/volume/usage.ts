import type { Specs } from '../command.ts';
import { hidden, refused } from '../flags/declare.ts';
import { format, listFormat } from '../flags/formats.ts';

/** `docker volume`: its commands and their flags as Docker 28.2.2 has them. */
export const volumeSpecs: Specs = {
  create: {
    about: 'Create a volume',
    use: '[OPTIONS] [VOLUME]',
    args: [0, 1],
    flags: {
      '--availability string': refused('Cluster Volume availability ("active", "pause", "drain") (default "active")'),
      '-d, --driver string': 'Specify volume driver name (default "local")',
      '--group string': refused('Cluster Volume group (cluster volumes)'),
      '--label list': 'Set metadata for a volume',
      '--limit-bytes bytes': refused('Minimum size of the Cluster Volume in bytes'),
      '-o, --opt map': 'Set driver specific options (default map[])',
      '--required-bytes bytes': refused('Maximum size of the Cluster Volume in bytes'),
      '--scope string': refused('Cluster Volume access scope ("single", "multi") (default "single")'),
      '--secret map': 'Cluster Volume secrets (default map[])',
      '--sharing string': refused(
        'Cluster Volume access sharing ("none", "readonly", "onewriter", "all") (default "none")',
      ),
      '--topology-preferred list': 'A topology that the Cluster Volume would be preferred in',
      '--topology-required list': 'A topology that the Cluster Volume must be accessible from',
      '--type string': refused('Cluster Volume access type ("mount", "block") (default "block")'),
      '--name string': hidden('hidden'),
    },
  },
  inspect: {
    about: 'Display detailed information on one or more volumes',
    use: '[OPTIONS] VOLUME [VOLUME...]',
    args: [1],
    flags: { '-f, --format string': format },
  },
  ls: {
    about: 'List volumes',
    use: '[OPTIONS]',
    args: [0, 0],
    aliases: ['list'],
    flags: {
      '--cluster': 'Display only cluster volumes, and use cluster volume list formatting',
      '-f, --filter filter': 'Provide filter values (e.g. "dangling=true")',
      '--format string': listFormat,
      '-q, --quiet': 'Only display volume names',
    },
  },
  prune: {
    about: 'Remove unused local volumes',
    use: '[OPTIONS]',
    args: [0, 0],
    flags: {
      '-a, --all': 'Remove all unused volumes, not just anonymous ones',
      '--filter filter': 'Provide filter values (e.g. "label=<label>")',
      '-f, --force': 'Do not prompt for confirmation',
    },
  },
  rm: {
    about: 'Remove one or more volumes. You cannot remove a volume that is in use by a container.',
    use: '[OPTIONS] VOLUME [VOLUME...]',
    args: [1],
    aliases: ['remove'],
    flags: { '-f, --force': 'Force the removal of one or more volumes' },
  },
  update: {
    about: 'Update a volume (cluster volumes only)',
    use: '[OPTIONS] [VOLUME]',
    args: [1, 1],
    flags: {
      '--availability string': 'Cluster Volume availability ("active", "pause", "drain") (default "active")',
    },
  },
};
