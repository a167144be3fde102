import { programs } from '../../../src/emulator/programs/all.ts';
import realOptions from '../../../src/emulator/programs/shared/real-options.json' with { type: 'json' };
import { written } from './written.ts';

/** A text of the first length fits into JavaScript but not into memory, and the second number fits nowhere. */
const numbers = ['400000000', '99999999999999'];

/** What every lab of the sweep starts with. */
export const setUp = `seq 200000 > /lines; head -c 4000000 /dev/zero | tr '\\0' a > /line; head -c 100000 /line > /word
  docker run -d --name box alpine sleep 1d; docker service create -d --name web -p 80:80 nginx
  apt-get update; apt-get install -y apache2-utils hey; sleep 5`;

/** These would end the lab's host or the sweep's own shell, whatever their arguments are. */
const excluded = /^(halt|poweroff|reboot|shutdown)$/;

/** The operands after an option, for programs that do nothing with a file. */
const operands: readonly (readonly [RegExp, string])[] = [
  [/^(ab|hey|curl|wget|httping)$/, 'http://127.0.0.1/'],
  [/^(ping|traceroute|dig|host|nslookup|drill|ssh)$/, 'localhost'],
  [/^(watch|xargs|timeout|env|flock|sudo)$/, 'echo'],
  [/^(seq|sleep)$/, '3'],
];

function casesOf(name: string): string[] {
  const operand = operands.find(([names]) => names.test(name))?.[1] ?? '/etc/passwd';
  const options = (realOptions as Record<string, string>)[name]?.split(' ') ?? [];
  return [
    ...numbers.flatMap((n) => [
      `${name} ${n}`,
      `${name} 1 ${n}`,
      ...options.map((option) => `${name} ${option} ${n} ${operand}`),
    ]),
    `${name} $(cat /word)`,
    `${name} $(head -5000 /lines)`,
    `${name} < /lines`,
    `${name} < /line`,
    `cp /lines /tmp/a; ${name} /tmp/a`,
    `cp /line /tmp/a; ${name} /tmp/a`,
  ];
}

/** Command lines by group: one for each program, and those that are written out. */
export const groups: Readonly<Record<string, readonly string[]>> = {
  ...written,
  ...Object.fromEntries(
    Object.keys(programs)
      .filter((name) => !excluded.test(name))
      .map((name) => [name, casesOf(name)]),
  ),
};
