import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { IptablesError } from '../../../../src/emulator/programs/firewall/errors.ts';
import { matchText, ruleText } from '../../../../src/emulator/programs/firewall/listing.ts';
import { parseRule } from '../../../../src/emulator/programs/firewall/parse-rule.ts';
import { NotEmulated } from '../../../../src/emulator/programs/shared/options.ts';

const parse = (line: string) => parseRule('INPUT', line.split(' ').filter(Boolean));

// The expected texts are those of iptables 1.8.9.
it.each([
  [
    '! -s 10.1.2.3/8 -d 1.2.3.4 ! -i lo -p tcp --dport 10:20 --sport 5 -m state --state ESTABLISHED,NEW -j ACCEPT',
    '! -s 10.0.0.0/8 -d 1.2.3.4/32 ! -i lo -p tcp -m tcp --sport 5 --dport 10:20 -m state --state NEW,ESTABLISHED -j ACCEPT',
    'tcp spt:5 dpts:10:20 state NEW,ESTABLISHED',
  ],
  [
    '-p tcp --dport ssh -m comment --comment hi',
    '-p tcp -m tcp --dport 22 -m comment --comment hi',
    'tcp dpt:22 /* hi */',
  ],
  ['-p udp -m multiport --sports 1,5:7 -s 0.0.0.0/0', '-p udp -m multiport --sports 1,5:7', 'multiport sports 1,5:7'],
  ['-p icmp --icmp-type echo-request -j DROP', '-p icmp -m icmp --icmp-type 8 -j DROP', 'icmptype 8'],
  ['-p tcp ! --dport 22 -j DROP', '-p tcp -m tcp ! --dport 22 -j DROP', 'tcp dpt:!22'],
])('lists the rule %s', (line, text, match) => {
  expect(ruleText('INPUT', parse(line))).toBe(`-A INPUT ${text}`);
  expect(matchText(parse(line), true)).toBe(match);
});

it.each([
  ['-p icmp --dport 1', 'unknown option "--dport"'],
  ['-p tcp --dport 1,2', "invalid port/service `1,2' specified"],
  ['-p tcp --dport 9:3', 'invalid portrange (min > max)'],
  ['-p tcp --dport', 'option "--dport" requires an argument'],
  ['-m tcp --dport 1', "TCP match requires '-p tcp'"],
  ['-o eth0', "Can't use -o with INPUT"],
  ['-s 1.2.3.4/40', "invalid mask `40' specified"],
  ['-j DROP foo', "Bad argument `foo'"],
])('refuses the rule %s', (line, message) => {
  expect(() => parse(line)).toThrow(message);
});

it('either refuses a rule, or reads its listing as the same rule', async () => {
  const parts = fc.constantFrom(
    ...'!|-p tcp|-p 17|-p all|-s 10.9.8.7/12|-d 0/0|-i eth+|--dport 80|--sport :9|-m tcp|-m multiport --dports 1,2:3|-m state --state new|-j DROP|-j REJECT|--reject-with tcp-reset|--syn|-m conntrack --ctorigdstport 80|-j LOG|--log-level info|-j MARK --set-mark 7|-g mine|-m ipvs --ipvs|-m|constructor'.split(
      '|',
    ),
  );
  const listed = (line: string): string => ruleText('INPUT', parse(line)).slice('-A INPUT'.length);
  await fc.assert(
    fc.property(fc.array(parts, { maxLength: 5 }), (words) => {
      let text: string;
      try {
        text = listed(words.join(' '));
      } catch (error) {
        return error instanceof IptablesError || error instanceof NotEmulated;
      }
      return listed(text) === text;
    }),
    { seed: 1, numRuns: 500 },
  );
});
