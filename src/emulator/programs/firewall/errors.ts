export const VERSION = 'iptables v1.8.9 (nf_tables)';

/** An error of iptables. Its message is printed as it is, because iptables has several kinds of prefix. */
export class IptablesError extends Error {
  readonly status: number;

  constructor(message: string, status = 1) {
    super(message);
    this.status = status;
  }
}

/** Throws the error for an invalid command line. */
export function misuse(message: string, prefix = `${VERSION}: `): never {
  throw new IptablesError(`${prefix}${message}\nTry \`iptables -h' or 'iptables --help' for more information.`, 2);
}

export function notEmulated(what: string): never {
  throw new IptablesError(`iptables: ${what} is not emulated by Swarmbox.`);
}
