import { Exit } from '../shared/options.ts';

export const VERSION = 'v1.8.9 (nf_tables)';

/** An error of iptables. Its status says which kind it is: 1 from the rule set, 2 of usage, 3 and 4 from the kernel. */
export class IptablesError extends Exit {
  readonly reason: string;

  constructor(reason: string, status = 1, prefix = status === 1 ? 'iptables: ' : `iptables ${VERSION}: `) {
    super(`${prefix}${reason}\n${status === 2 ? tryHelp('iptables') : ''}`, status);
    this.reason = reason;
  }
}

export const tryHelp = (name: string): string => `Try \`${name} -h' or '${name} --help' for more information.\n`;

export function fail(reason: string, status?: number): never {
  throw new IptablesError(reason, status);
}

/** Throws the error for an invalid command line. */
export function misuse(reason: string, prefix?: string): never {
  throw new IptablesError(reason, 2, prefix);
}
