import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readSocketFilter } from '../../../../src/emulator/programs/network/ss-filter.ts';
import { readPacketFilter } from '../../../../src/emulator/programs/network/tcpdump-filter.ts';
import { Failure } from '../../../../src/emulator/programs/shared/options.ts';

const header = { source: '10.0.0.2', sourcePort: 40_000, address: '10.0.1.5', port: 80 };
const lookup = (name: string): string[] | undefined =>
  name === 'web' ? ['10.0.1.5'] : /^10\./.test(name) ? [name] : undefined;

describe.each([
  {
    name: 'tcpdump',
    matches: (text: string) => readPacketFilter(text, lookup)({ protocol: 'tcp', header, flags: 'S.', length: 74 }),
    yes: [
      'tcp port http',
      'port 443 or 80',
      'dst web',
      'src net 10.0',
      '!udp&&portrange 70-90',
      'tcp[tcpflags] & (tcp-syn|tcp-rst) != 0',
      'less 74',
      'ip proto 6',
    ],
    no: ['udp port 80', 'src port 80', 'tcp or udp and port 22', 'src and dst net 10.0.0.0/24', 'tcp[13] == 2', 'arp'],
  },
  {
    name: 'ss',
    matches: (text: string) => readSocketFilter(text, lookup).test(header),
    yes: ['dport = :http', '( sport = :80 or dport = :80 )', 'dst web:80', 'src 10.0.0.0/24 sport gt 1024', 'dst :80'],
    no: ['sport = :80', 'dport != 80', 'not dst web', 'dport < :80'],
  },
])('the filter of $name', ({ matches, yes, no }) => {
  it.each([...yes, ...no])('understands %s', (text) => {
    expect(matches(text)).toBe(yes.includes(text));
  });

  it('either refuses an expression, or can negate it', async () => {
    const part = fc.constantFrom(...yes, ...no, ...yes.join(' ').split(' '), 'and', 'or', 'not', '(', 'constructor');
    await fc.assert(
      fc.property(fc.array(part, { minLength: 1, maxLength: 4 }), (parts) => {
        let result: boolean;
        try {
          result = matches(parts.join(' '));
        } catch (error) {
          return error instanceof Failure;
        }
        return matches(`not ( ${parts.join(' ')} )`) === !result;
      }),
      { seed: 1, numRuns: 500 },
    );
  });
});
