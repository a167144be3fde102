import { isAddress } from '../lab/script/added-hosts.ts';
import { commandsOf, joined, type Page } from './commands.ts';

/* Finds the addresses that a page gives its hosts, so that the lab's agree with its text. */

/** Every host has these networks to itself: its loopback interface, and Docker's bridges. */
export const isLocalAddress = (address: string): boolean => /^(?:0|127|172\.1[78])\./.test(address);

/** Whether two addresses, with or without ports, differ only in their last number. */
export function isSameNetwork(one: string, other: string): boolean {
  const [network] = /^(?:\d+\.){3}(?=\d+(?::\d+)?$)/.exec(one) ?? [];
  return network !== undefined && other.startsWith(network);
}

/** Docker takes the next ranges for the bridges that a page creates. */
const isUsable = (address: string): boolean =>
  isAddress(address) && !isLocalAddress(address) && !/^172\.(?:19|2[0-3])\.|^2[2-5]\d\.|\.(?:0|255)$/.test(address);

/** The words that may stand between a host's name and its address in a sentence. */
const linkingWord = /^(?:is|at|has|with|the|an?|of|ip|address|private|manager|master|leader|worker|node|server|host)$/i;
const maxLineLength = 2000;

/** Pairs each host in a line with its address. A table's row may have anything between the two. */
function pairsIn(line: string, isHost: (word: string) => boolean): [name: string, address: string][] {
  const all = line.match(/\w(?:[\w.-]*\w)?/g) ?? [];
  const isNamed = all.some((word) => isHost(word) && !linkingWord.test(word));
  const words = all.filter((word) => !linkingWord.test(word) || (!isNamed && isHost(word)));
  const [names, addresses] = [[...new Set(words.filter(isHost))], words.filter(isAddress)];
  if (names.length === 1 && addresses.length > 0 && /\||\S\t/.test(line)) return [[names[0]!, addresses[0]!]];
  const step = words.findIndex(isAddress) < words.findIndex(isHost) ? -1 : 1;
  return words.flatMap((word, i) =>
    isHost(word) && isAddress(words[i + step] ?? '') ? [[word, words[i + step]!]] : [],
  );
}

/** The hosts that a page's tables, lists and sentences name beside an address, each with the first such address. */
export function listedAddresses(text: string, isHost: (word: string) => boolean): Map<string, string> {
  // A prompt or a log names one host, and the address of another. So does "node2에서 …".
  const lines = text
    .split('\n')
    .filter(
      (line) => line.length < maxLineLength && /\d\.\d/.test(line) && !/[@$]|:\/\/|\w\W?에서|^\s*server /.test(line),
    );
  const pairs = lines.flatMap((line) => pairsIn(line, isHost)).filter(([, address]) => isUsable(address));
  return new Map(pairs.reverse());
}

/** The addresses at which the page creates or joins a swarm, in its commands and then in their samples. */
export function managerAddresses(page: Page): string[] {
  const commands = commandsOf(page);
  return [...commands.map(({ text }) => text), ...commands.map(({ sample }) => sample.join('\n'))]
    .flatMap(
      (text) => /(?:swarm init.*--advertise-addr[= ]+|swarm join .*\s)(\d+\.[\d.]+)/.exec(joined(text))?.[1] ?? [],
    )
    .filter(isAddress);
}

/**
 * The addresses that a page has for some hosts, by their names.
 * @param names the first of them creates the swarm
 */
export function addressesOn(page: Page, text: string, names: readonly string[]): Map<string, string> {
  const listed = listedAddresses(text, (word) => names.includes(word));
  const advertised = managerAddresses(page).find(isUsable);
  // A list may have the public addresses. If it has the swarm's network, it's more likely to be right than a command.
  if (
    advertised !== undefined &&
    !isSameNetwork(advertised, listed.get(names[0]!) ?? '') &&
    ![...listed.values()].includes(advertised)
  )
    listed.set(names[0]!, advertised);
  return listed;
}
