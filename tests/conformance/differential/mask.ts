import { withoutSettingWarnings } from '../../../src/emulator/text/limits.ts';
import type { Lab } from '../../../src/lab/index.ts';
import type { Answer } from './real-client.ts';

/** Replaces text that may differ between two runs of the same command line, such as times and tokens. */
const masks: readonly (readonly [RegExp, string])[] = [
  [/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g, '<time>'],
  [/\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d/g, '<time>'],
  [/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(\.\d+)? [+-]\d{4} \w+/g, '<time>'],
  [/\b(?:Less than a second|About a minute|About an hour|\d+ (?:second|minute|hour)s?)( ago)?/gi, '<span>$1'],
  [/\b(?:less than a second|1 second)\b/g, '<span>'],
  [/SWMTKN-1-[0-9a-z]{50}-[0-9a-z]{25}/g, '<token>'],
  [/"Index": ?\d+/g, '"Index": <n>'],
  [/"(?:time|timeNano)": ?\d+/g, '<time>'],
  [/tcp:\/\/127\.0\.0\.1:\d+|unix:\/\/\/var\/run\/docker\.sock/g, '<endpoint>'],
  // On a bridge, the MAC address is as random as the container's ID.
  [/(?<="MacAddress": ")(?!02:42:0a:)[\da-f:]{17}/g, '<mac>'],
  // The client lists a container's networks and the engine's runtimes in random order.
  [/\bingress,(\w+)/g, '$1,ingress'],
  [/\brunc (io\.containerd\.runc\.v2)/g, '$1 runc'],
  // Go 1.26 randomizes the addresses of pointers, and makes them longer. Round numbers are durations.
  [/\b(?:0x[\da-f]{11,12}|(?!\d*0{6}\b)\d{13,15})\b/g, '<id>'],
  // The compared client 29.5.2 is conda-forge's build, and ours is Docker's 29.7.2.
  [/\b(?:29\.[57]\.2|go1\.26\.\d|unknown-commit|a7dcaa6|unknown-buildtime|Wed Aug {2}5 18:26:21 2026)\b/g, '<build>'],
  [/(?<=API ?version\W+|<build> )1\.5[45]\b/gi, '<api>'],
];

/** IDs of new objects are masked; those of objects that the lab had before are compared. */
const ids = /\b(?:[0-9a-z]{25}|[0-9a-f]{64}|[0-9a-z]{12})\b/g;

/** Addresses of services and tasks on overlay networks. */
const addresses = /\b10\.\d+\.\d+\.\d+(?=\/24\b)/g;

/** They're given in turn from 4096 and never reused, so each client's new network gets another. */
const vxlanIds = /(?<=vxlanid_list": ?")\d+/g;

/**
 * Masks everything in an answer that may differ between two runs. In tables with masked text, the width of the gaps between
 * columns is ignored too.
 */
export function masker(lab: Lab, home: string): (answer: Answer) => Answer {
  const before = JSON.stringify(lab.view());
  const known = new Set((before.match(/\b[0-9a-z]{25}\b/g) ?? []).flatMap((id) => [id, id.slice(0, 12)]));
  const taken = new Set(before.match(addresses));
  const firstFreeVxlanId = 4096 + Object.keys(lab.view().swarm!.networks).length;
  const masked = (text: string): string => {
    let result = text.replaceAll(home, '/root');
    for (const [pattern, word] of masks) result = result.replace(pattern, word);
    result = result
      .replace(ids, (id) => (/\d/.test(id) && !known.has(id) ? '<id>' : id))
      .replace(addresses, (address) => (taken.has(address) ? address : '<address>'))
      .replace(vxlanIds, (id) => (Number(id) < firstFreeVxlanId ? id : '<vxlan>'));
    const word = /<(?:span|id|time|endpoint)>/;
    const header = word.test(result) ? /^[A-Z][A-Z ]+ {2}/ : word;
    return result
      .split('\n')
      .map((line) => (word.test(line) || header.test(line) ? line.replace(/ {2,}/g, '  ') : line))
      .join('\n');
  };
  return ({ stdout, stderr, exit }) => ({
    stdout: masked(stdout),
    stderr: masked(withoutSettingWarnings(stderr)),
    exit,
  });
}
