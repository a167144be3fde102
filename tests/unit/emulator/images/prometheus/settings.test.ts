import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SettingsError } from '../../../../../src/emulator/images/prometheus/config/decode.ts';
import { readRules } from '../../../../../src/emulator/images/prometheus/config/rule-file.ts';
import { readSettings, type Job } from '../../../../../src/emulator/images/prometheus/config/settings.ts';
import { FlagError } from '../../../../../src/emulator/images/prometheus/flags.ts';
import { serverOptions } from '../../../../../src/emulator/images/prometheus/server-options.ts';
import { discoveredLabels, targetOf } from '../../../../../src/emulator/images/prometheus/target.ts';

/* The messages and results are those of the real Prometheus and promtool. */

const withJob = (settings: string): string => `scrape_configs:\n- job_name: a\n  ${settings}\n`;

describe('prometheus.yml', () => {
  it.each([
    ['nope: 1\nbar: 1', 'line 3: field nope not found in type config.ScrapeConfig\n  line 4: field bar not found in'],
    ['static_configs: [{targets: a}]', 'line 3: cannot unmarshal !!str `a` into []string'],
    ['static_configs: {a: b}', 'line 3: cannot unmarshal !!map into []*targetgroup.Group'],
    ['static_configs: [{targets: ["http://a"]}]', '"http://a" is not a valid hostname'],
    ['honor_labels: maybe', 'cannot unmarshal !!str `maybe` into bool'],
    ['scrape_interval: 15', 'not a valid duration string: "15"'],
    ['dockerswarm_sd_configs: [{role: nodes}]', 'host missing'],
    ['dockerswarm_sd_configs: [{host: x, role: node}]', 'invalid role node, expected tasks, services, or nodes'],
    ['dockerswarm_sd_configs: [{filters: [{value: a}]}]', 'field value not found in type moby.Filter'],
    ['relabel_configs: [{source_label: a}]', 'field source_label not found in type relabel.plain'],
    ['relabel_configs: [{action: kept}]', 'unknown relabel action "kept"'],
    ['relabel_configs: [{source_labels: [a]}]', "for replace action requires 'target_label' value"],
    ['relabel_configs: [{action: labeldrop, source_labels: [a]}]', "labeldrop action requires only 'regex'"],
    ['relabel_configs: [{action: keep, regex: "("}]', 'error parsing regexp: missing closing ): `^(?s:()$`'],
  ])('refuses %s', (settings, message) => {
    expect(() => readSettings(withJob(settings))).toThrow(message);
  });

  it('names the keys that are not emulated, at every level', () => {
    const job = withJob('scheme: https\n  dockerswarm_sd_configs: [{host: x, role: nodes, tls_config: {}}]');
    expect(readSettings(`global: {sample_limit: 1}\n${job}remote_write: []`).notEmulated).toEqual([
      'sample_limit',
      'tls_config',
      'remote_write',
      'scheme: https',
    ]);
  });

  it('follows anchors and merge keys', () => {
    const { jobs } = readSettings('scrape_configs: [&a {job_name: a, metrics_path: /m}, {job_name: b, <<: *a}]');
    expect(jobs.map(({ name, path }) => name + path)).toEqual(['a/m', 'b/m']);
  });

  it('is either read or refused with a message', async () => {
    const key = fc.constantFrom(
      ...'job_name static_configs dns_sd_configs relabel_configs targets params action regex <<'.split(' '),
    );
    const { value } = fc.letrec((tie) => ({
      value: fc.oneof(
        { maxDepth: 3 },
        fc.constantFrom('a', 1, true, null, 'keep'),
        fc.array(tie('value'), { maxLength: 2 }),
        fc.dictionary(key, tie('value'), { maxKeys: 2 }),
      ),
    }));
    await fc.assert(
      fc.property(key, value, (name, content) => {
        try {
          readSettings(withJob(`${name}: ${JSON.stringify(content)}`));
        } catch (error) {
          expect(error).toBeInstanceOf(SettingsError);
        }
      }),
      { seed: 31, numRuns: 200 },
    );
  });
});

it('a rule file names the keys and template actions that are not emulated', () => {
  const rule = '{alert: a, expr: up, keep_firing_for: 1m, annotations: {a: "{{ $value }} {{ humanize $value }}"}}';
  const { groups, notEmulated } = readRules('r.yml', `groups: [{name: g, labels: {team: ops}, rules: [${rule}]}]`);
  expect(notEmulated).toEqual(['keep_firing_for', '{{ humanize $value }}']);
  expect(groups[0]?.rules[0]?.labels).toEqual({ team: 'ops' });
});

describe('relabeling', () => {
  const relabel = (rules: string): string | undefined => {
    const job = readSettings(withJob(`params: {x: [1, 2]}\n  relabel_configs: [${rules}]`)).jobs[0] as Job;
    const target = targetOf(job, discoveredLabels(job, { __address__: 'web:80', __meta_zone: 'Eu', c: 'baz' }));
    return (
      target &&
      `${target.url} ${Object.entries(target.labels)
        .map((pair) => pair.join('='))
        .join(' ')}`
    );
  };
  const url = 'http://web:80/metrics?x=1&x=2';

  it.each([
    ['', `${url} c=baz instance=web:80 job=a`],
    [
      '{source_labels: [__address__], regex: "(.*):80", replacement: "$1:9100", target_label: __address__}',
      'http://web:9100/metrics?x=1&x=2 c=baz instance=web:9100 job=a',
    ],
    [
      '{source_labels: [c, job], target_label: __param_x}, {target_label: c, replacement: ""}',
      'http://web:80/metrics?x=baz%3Ba&x=2 instance=web:80 job=a',
    ],
    ['{action: labelmap, regex: __meta_(.+)}, {action: labeldrop, regex: c|job}', `${url} instance=web:80 zone=Eu`],
    ['{action: lowercase, source_labels: [__meta_zone], target_label: c}', `${url} c=eu instance=web:80 job=a`],
    ['{action: hashmod, source_labels: [c], modulus: 1000, target_label: c}', `${url} c=976 instance=web:80 job=a`],
    ['{action: keep, source_labels: [c], regex: ba}', undefined],
    ['{action: drop, source_labels: [missing], regex: ""}', undefined],
    ['{action: keepequal, source_labels: [c], target_label: job}', undefined],
  ])('%s', (rules, wanted) => {
    expect(relabel(rules)).toBe(wanted);
  });

  it('must leave an address', () => {
    expect(() => relabel('{action: labelkeep, regex: job}')).toThrow('no address');
  });
});

describe('flags', () => {
  const options = (line: string, version = '3.5.0'): unknown => serverOptions(line.split(' '), version);

  it('are emulated, or named as not emulated', () => {
    expect(
      options('--web.enable-lifecycle --web.listen-address 127.0.0.1:1 --web.external-url /p --no-auto-gomaxprocs'),
    ).toMatchObject({
      configFile: 'prometheus.yml',
      lifecycle: true,
      ports: [1],
      notices: ['--web.external-url', '--no-auto-gomaxprocs', 'the host in --web.listen-address=127.0.0.1:1'].map(
        (flag) => `Swarmbox does not emulate ${flag}`,
      ),
    });
  });

  it.each([
    ['--nope', "unknown long flag '--nope'"],
    ['--storage.tsdb.retention=1d', "unknown long flag '--storage.tsdb.retention'"],
    ['-config.file=x', "unknown short flag '-c'"],
    ['--config.file', "expected argument for flag '--config.file'"],
    ['--config.file=a --config.file=b', "flag 'config.file' cannot be repeated"],
    ['--web.enable-lifecycle=true', 'unexpected true'],
    ['prometheus', 'unexpected prometheus'],
  ])('%s is refused', (line, message) => {
    expect(() => options(line)).toThrow(message);
  });

  it('of older versions are accepted there', () => {
    expect(options('--storage.tsdb.retention=1d', '2.55.1')).toMatchObject({ notices: [expect.any(String)] });
    expect(options('-config.file=a -storage.local.path=/p', '1.4.1')).toMatchObject({ configFile: 'a' });
  });

  it('are either read or refused with a message', async () => {
    const word = fc.constantFrom(
      ...'-- - --no- --log.level --agent --no-agent --web.listen-address :1 warn -x --=x'.split(' '),
    );
    await fc.assert(
      fc.property(fc.array(word, { maxLength: 4 }), (words) => {
        try {
          serverOptions(words, '3.5.0');
        } catch (error) {
          expect(error).toBeInstanceOf(FlagError);
        }
      }),
      { seed: 31, numRuns: 200 },
    );
  });
});
