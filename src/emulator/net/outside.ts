import type { HttpResponse } from './http.ts';

/*
 * The Internet behind a lab's router: a few names that people ping to test their connection. Most have addresses that
 * are reserved for documentation (RFC 5737). Their pages come from the lab (`Fabric.pages`).
 */

/** The only machine, which has all these addresses. */
export const OUTSIDE = 'internet';

const names: Readonly<Record<string, readonly string[]>> = {
  '203.0.113.10': [
    'docker.com',
    'www.docker.com',
    'hub.docker.com',
    'docs.docker.com',
    'get.docker.com',
    'download.docker.com',
    'downloads.portainer.io',
    'portainer.io',
    'registry-1.docker.io',
  ],
  '203.0.113.20': ['google.com', 'www.google.com'],
  '203.0.113.30': ['github.com', 'www.github.com', 'raw.githubusercontent.com', 'gitlab.com'],
  '203.0.113.40': ['naver.com', 'www.naver.com', 'daum.net', 'www.daum.net'],
  '203.0.113.50': ['example.com', 'www.example.com', 'example.org', 'yahoo.com', 'www.yahoo.com'],
  '203.0.113.60': ['mirror.lab'],
  '8.8.8.8': ['dns.google'],
  '8.8.4.4': ['dns.google'],
  '1.1.1.1': ['one.one.one.one'],
};

/** A name with several addresses resolves to the first. */
const addresses = new Map(
  Object.entries(names)
    .flatMap(([address, all]) => all.map((name) => [name, address] as const))
    .reverse(),
);

/** The address of a name outside the lab; undefined for one that does not exist. */
export const outsideAddress = (name: string): string | undefined =>
  addresses.get(name.toLowerCase().replace(/\.$/, ''));

/** The name of an address outside the lab, for reverse look-ups. */
export const outsideName = (address: string): string | undefined =>
  isOutside(address) ? names[address]?.[0] : undefined;

/** Whether a name server on the Internet has this address. */
export const isPublicNameServer = (address: string): boolean => ['8.8.8.8', '8.8.4.4', '1.1.1.1'].includes(address);

export const isOutside = (address: string): boolean => Object.hasOwn(names, address);

const notEmulated = 'This page is not emulated by Swarmbox, whose hosts have no real Internet access.';

/** The answer for a page that does not exist. A header repeats the reason, for clients that don't show the body. */
export const noPage: HttpResponse = {
  status: 501,
  headers: { 'content-type': 'text/plain', 'x-swarmbox': notEmulated },
  body: `${notEmulated}\n`,
};
