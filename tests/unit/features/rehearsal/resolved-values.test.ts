import { beforeAll, describe, expect, it } from 'vitest';
import { rehearse, type Rehearsal } from '../../../../src/features/rehearsal/model/index.ts';
import { withoutPlugins } from '../../../../src/features/rehearsal/model/supply/index.ts';
import { markersIn, reported, type Reported } from './outputs.ts';
import { deployed, findingIn, quick, stackOf } from './stacks.ts';

describe('a value that only its variables reveal', () => {
  const text = `x-port: &port 127.0.0.1:84:80
services:
  web:
    image: nginx:\${TAG:-latest}
    env_file: ../\${STAGE-prod}.env
    environment: { MEANT: '"a"', NOTE: node.hostname == edge }
    ports:
      - 0.0.0.0:80:80
      - \${A:-127.0.0.1:81}:80
      - $B
      - *port
`;
  const beside = { '../prod.env': 'A="zq9"\r\nB=zq9 # note\r\nC=${zq9}\r\nD=zq9#"\r\n' };
  let report: Reported;
  beforeAll(async () => {
    report = await reported({ stack: stackOf(text, beside), variables: { B: '[::1]:82:80' }, skipFixes: true });
  });

  it('is judged like one that is spelled out, and found on its line', () => {
    expect(report.rehearsal.findings.map(({ severity, kind, place }) => `${severity} ${kind}:${place?.line}`)).toEqual([
      'error exposed-port:9',
      'error exposed-port:10',
      'error exposed-port:11',
      'warning quoted-value:5',
      'risk latest-image:4',
    ]);
    expect(report.rehearsal.scripts['release']?.header.topology.hosts).toMatchObject([{ name: 'swarm-manager' }]);
  });

  it('is reported if Compose would read it differently from an env file', () => {
    expect(findingIn(report.rehearsal, 'quoted-value').what.en).toContain('of web: A, B, C.');
    expect(markersIn(report.output)).toEqual([]);
  });

  it('decides which driver needs a plugin', () => {
    const pluginsWith = (LOG: string) =>
      withoutPlugins('services: { web: { logging: { driver: "${LOG:-fluentd}" } } }', { LOG }).plugins;
    expect(['', 'json-file', 'loki'].map(pluginsWith)).toEqual([['fluentd server'], [], ['plugin loki']]);
  });
});

describe('a file that the deployment reads', () => {
  const text = `# swarmbox-accept missing-file: it's on the server
services:
  web:
    image: nginx:1.27
    env_file: [/dev/null, ./conf/../.env]
secrets: { key: { file: key.txt } }
configs: { site: { file: ./site.conf }, theirs: { external: true } }
`;
  const files = { '.env': 'A=b\n', 'key.txt': 'a', 'site.conf': 'a' };
  const problems = ({ findings }: Rehearsal) => findings.map(({ kind, place }) => `${kind}:${place?.line ?? ''}`);

  it('is never made up, and all that are missing are named at once', async () => {
    const { rehearsal, output } = await reported({ stack: stackOf(text) });
    expect(rehearsal.verdict).toMatchObject({
      outcome: 'unchecked',
      text: { en: 'Not checked: .env, key.txt, site.conf are missing.' },
    });
    expect(problems(rehearsal)).toEqual(['missing-file:5', 'missing-file:6', 'missing-file:7']);
    expect(output).toContain('::error title=not checked::');
  });

  it("is needed for both versions, and the running one's doesn't stand in for the new one's", async () => {
    const { 'site.conf': _, ...others } = files;
    const before = stackOf(text.replace('key.txt', 'old.txt'), files);
    const rehearsal = await rehearse({ name: 'shop', before, stack: stackOf(text, others), ...quick });
    expect(rehearsal.missingFiles?.map(({ path }) => path)).toEqual(['site.conf', 'old.txt']);
    expect(rehearsal.refusal).toContain('open ./site.conf: no such file');
  });

  it.each([
    [{ '.env': 'export A=b\n' }, 'without export'],
    [{ 'key.txt': '' }, 'must be larger than 0'],
  ])('is refused as Docker refuses it: %j', async (file, cause) => {
    const rehearsal = await deployed(text, { ...files, ...file });
    expect(findingIn(rehearsal, 'refused')).toMatchObject({
      severity: 'error',
      what: { en: expect.stringContaining(cause) },
    });
  });
});
