import type { HostSpec, Input } from '../port.ts';

/* The rules for adding a host to a running lab. The lab and its page apply the same ones. */

/** The most hosts of a lab: more than any lesson or class has, and more than a browser can run at normal speed. */
export const maxHosts = 100;

export const hostNamePattern = /^[a-z\d]([\w.-]{0,61}[a-z\d])?$/i;

export const isAddress = (value: unknown): boolean =>
  /^\d{1,3}(\.\d{1,3}){3}$/.test(String(value)) &&
  String(value)
    .split('.')
    .every((part) => +part < 256);

/** The host that an input adds; undefined if it adds none, because its name or address is taken or the lab is full. */
export function addedHost(hosts: readonly HostSpec[], input: Input): HostSpec | undefined {
  if (input.type !== 'host.add' || hosts.length >= maxHosts) return undefined;
  const { host: name, address } = input;
  return hosts.some((host) => host.name === name || host.address === address) ? undefined : { name, address };
}

/** A lab's hosts after more inputs. Returns the same array if they add none. */
export function hostsAfter(
  hosts: readonly HostSpec[],
  lines: readonly { readonly input: Input }[],
): readonly HostSpec[] {
  return lines.reduce((all, { input }) => {
    const host = addedHost(all, input);
    return host ? [...all, host] : all;
  }, hosts);
}
