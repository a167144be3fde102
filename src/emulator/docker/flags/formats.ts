import type { FlagTable } from './declare.ts';

const more = `'json':             Print in JSON format
'TEMPLATE':         Print output using the given Go template.
Refer to https://docs.docker.com/go/formatting/ for more information about formatting output with templates`;

/** The help of `--format` for commands that inspect objects. */
export const format = `Format output using a custom template:\n${more}`;

/** The help of `--format` for commands that list objects. */
export const listFormat = `Format output using a custom template:
'table':            Print output in table format with column headers (default)
'table TEMPLATE':   Print output in table format using the given Go template
${more}`;

/** The flags of `ls` for nodes, services, secrets and configs. */
export const listFlags: FlagTable = {
  '-f, --filter filter': 'Filter output based on conditions provided',
  '--format string': listFormat,
  '-q, --quiet': 'Only display IDs',
};

/** The flags of `inspect` for the same objects. */
export const inspectFlags: FlagTable = {
  '-f, --format string': format,
  '--pretty': 'Print the information in a human friendly format',
};
