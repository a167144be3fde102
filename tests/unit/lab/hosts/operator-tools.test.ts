import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

let lab: Lab;
const typed = async (line: string): Promise<string> => (await runCommand(lab, 'a', `exec 2>&1\n${line}`)).stdout;
const sql = (text: string): string => `echo "${text}" | docker exec -i db psql -qtAU postgres`;
const dump = 'docker exec db pg_dump -U postgres';

beforeAll(async () => {
  const hosts = ['a', 'b'].map((name, n) => ({ name, address: `192.168.99.10${n}` }));
  lab = createLab(headerOf({ hosts }, 'operator'));
  await typed(`docker network create n; docker run -d --name web --network n -p 80:80 nginx:alpine
    docker run -d --name db -e POSTGRES_PASSWORD=p postgres:16; sleep 20
    apt-get update; apt-get install -y dnsutils telnet apache2-utils httping hey; apt-get install -y dnsutils
    ssh b 'iptables -A INPUT -p tcp --dport 2 -j DROP; iptables -A INPUT -p tcp --dport 3 -j REJECT'`);
});

describe('a client that cannot connect', () => {
  it.each([
    'nc -zvw2 $h $p',
    'docker exec web nc -zvw2 $h $p',
    'curl -m2 $h:$p',
    'curl -m2 https://$h:$p',
    'wget -T2 -t1 $h:$p',
    'docker exec web wget -T2 $h:$p',
    'ssh -o ConnectTimeout=2 -p $p $h true',
    'scp -P $p /etc/hosts $h:',
    'telnet $h $p',
    'openssl s_client -connect $h:$p',
    'ab -n1 http://$h:$p/',
    'hey -n 1 -c 1 http://$h:$p/',
    'httping -c1 http://$h:$p/',
    'dig @$h web',
    'echo > /dev/tcp/$h/$p',
    'docker -H tcp://$h:$p ps',
    'docker exec db psql -h $h -p $p',
    'docker exec db pg_isready -t 2 -h $h -p $p',
    'docker run --rm redis redis-cli -h $h -p $p ping',
    'docker run --rm mysql mysql -h $h -P $p',
  ])('fails: %s', async (line) => {
    for (const target of [
      'h=192.168.99.101 p=1',
      'h=192.168.99.101 p=2',
      'h=192.168.99.101 p=3',
      'h=192.168.99.7 p=1',
      'h=nope p=1',
    ]) {
      const output = await typed(`${target}; ${line}; echo "exit $?"`);
      // hey lists its errors, but exits with 0.
      expect(output, target).toMatch(/exit [1-9]\d*\n$|Error distribution/);
      expect(output, target).not.toMatch(/internal error|command not found/);
    }
  });

  it.each(['nc -zvuw1 nope 1', 'nc -zvuw1 b 1', 'ping -c1 nope', 'ping -c1 192.168.99.7'])(
    'fails without TCP too: %s',
    async (line) => {
      expect(await typed(`${line}; echo "exit $?"`)).toMatch(/exit [12]\n$/);
    },
  );
});

describe("an operator's command", () => {
  const inWeb = "nsenter -t $(docker inspect -f '{{.State.Pid}}' web) -n";
  it.each([
    ['nc -zvw2 b 1', /^nc: connect .* Connection refused\n$/],
    [`${inWeb} dig +short @127.0.0.11 web; ${inWeb} nslookup web 127.0.0.11`, /^(172\S+)\n[^]*Address: \1/],
    ['head -c 100M /dev/zero > /tmp/big; rm /tmp/big', /Swarmbox.*16 MiB/],
    ['du -sh /var/lib/docker', /^[\d.]+G/],
    // df leaves out ordinary files, so du may be up to 2 % above it.
    ['echo $((100 * $(du -xs / | cut -f1) / $(df --output=used / | tail -1)))', /^10[01]\n$/],
    ['TZ=Asia/Seoul date -d @0; TZ=KST-9 date -Im -d @0', /09:00:00 KST 1970\n1970-01-01T09:00\+09:00/],
    ["export TZ=KST-9; date -d '1970-01-01 09:01' +%s; date -d '10:00 UTC' +%R; date -u +%Z", /^60\n19:00\nUTC\n$/],
    ['TZ=Europe/Paris date', /Swarmbox/],
    [
      'docker run -q -e TZ=Asia/Seoul alpine sh -c "exec 2>&1; date; apk add -q tzdata; date"',
      /tzdata.*\n.*UTC.*\n.*KST/,
    ],
    ['export TZ=Asia/Seoul; logger hi; journalctl -S "$(date +%R)" -g ^hi -o short-iso', /\+0900 a .*hi/],
    [
      "mkdir -p ~/.ssh; printf 'Host w* !web\\n HostName b\\nHost w2\\n Port=1\\n' > ~/.ssh/config; ssh w1 hostname; ssh w2",
      /^b\n.*host b port 1: Connection refused/,
    ],
    ['ssh -o ServerAliveInterval=1 b "sleep 9; echo ok"', /^ok\n$/],
    ['ssh -o ServerAliveInterval=1 b "iptables -I INPUT -j DROP; sleep 99"', /^Timeout, server b not responding/],
    ['docker run --rm --pid host --pids-limit 5 nginx:alpine true', /--pid .*Swarmbox.*\n.*--pids-limit/],
    ['sysctl net.netfilter.nf_conntrack_count', /Swarmbox/],
    [`trap 'echo $BASH_COMMAND; ((0))' ERR; [[ a == b ]]; ((0)); false x`, /^\[\[ a == b ]]\n\(\(0\)\)\nfalse x\n$/],
    [`trap 'echo $LINENO' ERR; f() { ((0)); :; }; f; set -E; f\n(exit 1)`, /^2\n3\n$/],
    ['apt-get install iptables-persistent', /Unable to locate.*\n.*Swarmbox/],
    [
      "curl -so /dev/null -m3 -w '%{time_namelookup} %{time_connect} %{time_starttransfer}' a | awk '{print ($1 < $2 && $2 < $3)}'",
      /^1\n$/,
    ],
    ["top -bn1 -o %MEM | awk 'NR > 7 {print $6}' > m; sort -rn m | cmp - m && wc -l < m", /^[1-9]\d*\n$/],
    [
      `echo '{"userland-proxy": false, "metrics-addr": "127.0.0.1:9323"}' > /etc/docker/daemon.json
      systemctl restart docker; docker info; ss -ltn`,
      /userland-proxy is not emulated[^]*127.0.0.1:9323/,
    ],
  ])('works or names Swarmbox: %s', async (line, expected) => {
    expect(await typed(line)).toMatch(expected);
  });
});

it('enforces and dumps the keys of SQL tables', async () => {
  await typed('docker start db; sleep 10');
  const steps: [string, RegExp][] = [
    [sql('create table t (id serial primary key, n text unique); insert into t values (1, 1), (1, 2)'), /"t_pkey"/],
    [sql('insert into t (n) values (1), (2); update t set n = 1; select n from t order by 1 desc'), /n_key[^]*2\n1\n$/],
    [sql('delete from t where id = 1; insert into t (n) values (null), (null); select id from t'), /^2\n3\n4\n$/],
    [sql('begin; delete from t; rollback; select count(*) from t'), /Swarmbox.*\n3\n$/],
    [sql('create table u (a int); create unique index i on u (a); insert into u values (1), (1)'), /"i"/],
    [sql('drop index i; insert into u values (1), (1); alter table u add primary key (a)'), /^[^\n]*"u_pkey"/],
    [`${dump} -a --inserts -t 'public.u*' | grep '^INSERT'`, /^(INSERT INTO public\.u .*\n){2}$/],
    [sql('alter table u add column if not exists b int default 7; select b from u'), /^7\n7\n$/],
    [sql('alter table u add if not exists b text; select * from u'), /^1\|7\n1\|7\n$/],
    [`${dump} -t t; ${dump} -t nope`, /t_pkey PRIMARY KEY \(id\)[^]*no matching tables/],
  ];
  for (const [line, expected] of steps) expect(await typed(line), line).toMatch(expected);
});

it('reads any fixed offset in TZ, which counts westward', async () => {
  const offset = fc.tuple(
    fc.constantFrom('', '+', '-'),
    fc.integer({ min: 1, max: 14 }),
    fc.constantFrom('', '30', '45'),
  );
  const property = fc.property(fc.stringMatching(/^[A-Z]{3,5}$/), offset, async (name, [sign, hours, minutes]) => {
    const east = `${sign === '-' ? '+' : '-'}${String(hours).padStart(2, '0')}${minutes || '00'}`;
    expect(await typed(`TZ=${name}${sign}${hours}${minutes && `:${minutes}`} date +%Z%z`)).toBe(`${name}${east}\n`);
  });
  await fc.assert(property, { numRuns: 30 });
});

it('reads ~/.ssh/config however it is spaced, quoted or capitalized', async () => {
  const setting = (key: string, value: string) =>
    fc
      .tuple(
        fc.constantFrom('', '  ', '\t', '# Port 9\n'),
        fc.mixedCase(fc.constant(key)),
        fc.constantFrom(' ', '\t', '=', ' = '),
        fc.constantFrom(value, `"${value}"`),
        fc.constantFrom('\n', '\r\n', ' # comment\n\n'),
      )
      .map((parts) => parts.join(''));
  const file = fc.tuple(setting('host', 'jump'), setting('hostname', 'a'), setting('port', '1'), setting('port', '22'));
  const property = fc.property(file, async (lines) => {
    lab.input({ type: 'file.write', host: 'a', path: '/root/.ssh/config', content: lines.join('') });
    expect(await typed('ssh jump')).toMatch(/^ssh: connect to host a port 1: Connection refused\s*$/);
  });
  await fc.assert(property, { numRuns: 30 });
});
