import { adjectives } from '../../../src/emulator/engine/containers/names.ts';
import { maskInstallation } from './installation.ts';

/*
 * Replaces values that differ between any two swarms by their kinds: IDs, keys, times of day, addresses, measurements.
 * Sizes, counts, periods and ports are kept.
 */

/** The name of a container or service that was created without one: `distracted_bassi`. */
const randomName = '<random name>';
/** Docker chooses from more adjectives and surnames than the emulator does. */
const moreAdjectives =
  'adoring affectionate agitated angry beautiful boring compassionate competent condescending confident';
const oneOf = (words: string): string => `(?:${words.replaceAll(' ', '|')})`;

const masks: [pattern: RegExp, kind: string][] = [
  [new RegExp(String.raw`\b${oneOf(`${adjectives} ${moreAdjectives}`)}_[a-z]+\b`, 'g'), randomName],
  [/SWM(TKN|KEY)-1-[A-Za-z0-9+/=_-]+/g, '<$1>'],
  [/-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/g, '<certificate>'],
  [/\bMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE[\w+/]{86}==/g, '<public key>'],
  [/sha256:[0-9a-f]{64}/g, '<digest>'],
  [/\b[0-9a-f]{64}\b/g, '<container>'],
  [/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, '<uuid>'],
  [/\b(?=[0-9a-z]*\d)(?=[0-9a-z]*[a-z])[0-9a-z]{25}\b/g, '<id>'],
  [/\b(?=[0-9a-z]*\d)(?=[0-9a-z]*[a-z])[0-9a-z]{12}\b/g, '<short id>'],
  [/^[0-9a-z]{12}(?=\||$)/gm, '<short id>'],
  [/(?<=\bgateway_)[0-9a-f]{12}\b/g, '<short id>'],
  [/(?<=in use by (?:task|service) )[0-9a-z]{25}/g, '<id>'], // `docker stack rm` prints its next message right after it
  [/(?<=\.\d+\.)[0-9a-z]+…/g, '<id>…'], // of a task, in an error that is cut short
  // Dates of the recording. The text between their numbers is kept, and so are time zones.
  [/\d{4}-\d\d-\d\d([T ])\d\d:\d\d:\d\d(\.\d+)?/g, '<date>$1<time>'],
  [/\b(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) [ \d]\d \d\d:\d\d\b/g, '<date>'],
  [/"?time(Nano)?"?[:=] ?\d{10,}/g, '<time$1>'],
  [/\b1\d{10}[\0 ]\d{6}(?=\0)/g, '<time and checksum>'], // of a file in a tar archive
  // A MAC address is derived from the IP address on an overlay network, and random elsewhere.
  [/\b0?2:42(:[0-9a-f]{2}){4}\b/gi, '<derived mac>'],
  [/\b[0-9a-f][26ae](:[0-9a-f]{2}){5}\b/gi, '<random mac>'],
  // The address of a container is random, but those of its network and the gateway are not: first bridges of a host,
  // then overlays.
  [/\b(172\.\d+\.0|10\.\d+\.\d+)\.(?![01]\b|255\b)\d+\b/g, '$1.<n>'],
  [/(?<=^\w+ +)\d+ +\d+ +\d+ +\d\d:\d\d(?= )/gm, '<process>'], // PID, PPID, C and STIME of `docker top`
  // Measurements: round trips of ping and curl, traffic and numbers of interfaces, memory of the machine.
  [/\b\d+\.\d{3}(?=(\/\d+\.\d{3})* ms\b|\/\d+\.\d{3})/g, '<measured>'],
  [/(?<=^curl: .* after )\d{1,2}(?= ms\b)/gm, '<measured>'],
  [/(?<=^curl: .* after \d+)\d\d(?= milliseconds\b)/gm, '<measured>'],
  [/\b([RT]X (packets|bytes)):\d+( \([\d.]+ \w+\))?/g, '$1:<measured>'],
  [/^\d+(?=: eth)|(?<=@if)\d+/gm, '<n>'],
  [/(?<=Memory:\s+)[\d.]+GiB/g, '<memory>'],
];

/** Names of the objects that IDs belong to, by the first 12 characters of the ID. */
export type Names = ReadonlyMap<string, string>;

/**
 * Replaces IDs of named objects by these names, other values by their kinds. An ID in a separate column may contain no
 * digits, and a star may follow it.
 */
export function mask(text: string, names: Names, isId = false): string {
  const named = maskInstallation(text).replace(/\b[0-9a-z]{12}([0-9a-z]{13})?\b/g, (id) => {
    const name = names.get(id.slice(0, 12));
    return name ? `<id of ${name}>` : id;
  });
  const masked = masks.reduce((rest, [pattern, kind]) => rest.replace(pattern, kind), named);
  return isId ? masked.replace(/^[0-9a-z]{12}(?= |$)/, '<short id>') : masked;
}
