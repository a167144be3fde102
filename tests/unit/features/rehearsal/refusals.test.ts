import { expect, it } from 'vitest';
import { besideOf, type RehearsalInput } from '../../../../src/features/rehearsal/model/index.ts';
import { markersIn, reported } from './outputs.ts';
import { stackOf } from './stacks.ts';

/* In each file, `#!` marks the line that the finding must name. */

/** Settings of `web`, after a valid service with similar ones. Lines that start with `^` aren't indented. */
const web = (settings: string): string => `# front, back, data, key, bridge
services:
  other:
    image: nginx:1.27
    volumes: [/tmp:/data]
    deploy: {replicas: 0, resources: {limits: {memory: 64M}}}
  web:
${`${settings.includes('image:') ? '' : 'image: nginx:1.27\n'}${settings}`.replace(/^/gm, '    ').replaceAll('    ^', '')}
`;
const deploy = (settings: string): string => web(`deploy:\n${settings.replace(/^/gm, '  ')}`);
const network = (settings: string): string => web(`networks: [back]\n^networks:\n^  back:\n${settings}`);

type Mistake = readonly [cause: string, text: string, service?: string];
const inWeb = (mistakes: readonly Mistake[]) => mistakes.map(([cause, text]): Mistake => [cause, text, 'web']);

const commonest: readonly Mistake[] = [
  ['shop_back cannot be used with services', network('driver: bridge #!')],
  ['Remove depends_on', web('depends_on: #!\n  other: {condition: service_healthy}'), 'web'],
  ['undefined volume "data". Declare', web('volumes:\n- /a:/a\n- data:/data #!'), 'web'],
  ['mapping values are not allowed', web('  user: zq9 #!')],
];

const others: readonly Mistake[] = [
  ['tab character', web('^\tuser: zq9 #!')],
  ['did not find expected key', web('ports:\n  - 80:80\n^   user: zq9 #!')],
  ["could not find expected ':'", web('user zq9 #!\ntty: true')],
  ["did not find expected ',' or ']'", web('command: ["a" "zq9"] #!\ntty: true')],
  ['unexpected end of stream', web('user: "zq9 #!\ntty: true')],
  ['unknown escape character', web('user: "\\zq9" #!')],
  ['cannot start any token', web('user: @zq9 #!')],
  ['control characters', web('user: \x01zq9 #!')],
  ['"user" already defined', web('user: a\nuser: zq9 #!\n^---\n^a: b')],
  ['unknown anchor', web('user: *zq9 #!')],
  ['contains itself', web('labels: &a\n  b: *a #!')],
  ['map merge requires', web('<<: zq9 #!')],
  ['Put the value in quotes', web('hostname: {{.Node.zq9}} #!')],
  ['must be a mapping', '- zq9 #!\n'],
  ['the command names the stack', web('^name: zq9 #!')],
  ['several files with -c', web('^include: [zq9.yml] #!')],
  ['Write version: "3.8"', web('^version: "2.4" #!')],
  ['Put the value in quotes', web('^version: 3.8 #!')],
  ['volumes must be a mapping', web('^volumes: [data] #!')],
  ['interpolation format', web('^x-env:\n  A: zq9$ #!')],
  ['gateway is not allowed', network('ipam:\n  config:\n  - subnet: 10.5.0.0/24\n    gateway: 10.5.0.1 #!')],
  ['it should be 10.5.0.0/24', network('ipam:\n  config:\n  - subnet: 10.5.0.1/24 #!')],
  ['plugin "overlai" not found', network('driver: overlai #!')],
  ['only one instance', network('driver: host #!')],
  ['Write driver: overlay', network('name: lan\ndriver: bridge #!')],
  ['attached to the ingress network', web('networks: [ingress]\n^networks:\n^  ingress: {external: true} #!')],
  ['conflicting parameters', web('^volumes:\n^  data:\nexternal: true\ndriver: local #!')],
  ['must be larger than 0', web('^configs:\n^  key:\nfile: ./empty #!')],
  ['valid as a DNS name', web('^  my.app: #!\nimage: nginx').replace('  web:\n', ''), 'my.app'],
  ...inWeb([
    ['Only Compose', web('profiles: [zq9] #!')],
    ['Use deploy.resources', web('cpus: 1 #!')],
    ['mem_limit: Set resource limits', web('mem_limit: 1g #!')],
    ['several files with -c', web('extends: {service: other} #!')],
    ['enviroment is not allowed', web('enviroment: [A=zq9] #!')],
    ['property … is not allowed', web('user zq9: a #!')],
    ['tyt is not allowed', `x-a: &a\n  tyt: true #!\n${web('<<: *a')}`],
    ["Raise the file's version", web('init: true #!\n^version: "3.3"')],
    ['must be a string', web('environment:\n- A=b\n- B: zq9 #!')],
    ['Put the key in quotes', web('environment:\n  A: b\n  404: zq9 #!')],
    ['must be unique', web('ports:\n- 80:80\n- 80:80 #!')],
    ['without quotes', web('ports:\n- target: 80\n  published: "80" #!')],
    ["format 'ports'", web('ports:\n- 80:80\n- 99999:80 #!')],
    ['duplicate published ports', web('ports:\n- 80:80\n- 80:80/udp\n- 80:81 #!')],
    ['Give it a unit', web('healthcheck:\n  interval: "30" #!')],
    ['StartPeriod in HealthConfig', web('healthcheck:\n  interval: 1s\n  start_period: 5ns #!')],
    ['test and disable', web('healthcheck:\n  test: zq9\n  disable: true #!')],
    ['interpolation format', web('environment:\n- A=$$\n- B=zq9$ #!')],
    ['expanding env', web('environment:\n- A={{.Node.ID}}\n- B={{.zq9}} #!')],
    ['expanding hostname', web('hostname: "{{.zq9}}" #!')],
    ['contains whitespaces', web('env_file:\n- empty\n- ./bad.env #!')],
    ['closing quote', web('command: echo "zq9 #!')],
    ['empty section between colons', web('volumes:\n- /a:/a\n- :/b #!')],
    ['duplicate mount point', web('volumes:\n- /a:/data\n- /b:/data #!')],
    ['Source must not be empty', web('volumes:\n- /a:/a\n- {type: bind, target: /b} #!')],
    ['volume type must be', web('volumes:\n- /a:/a\n- {type: nfs, target: /b} #!')],
    ['undefined network "front"', web('restart: always\nnetworks:\n  default:\n  front: #!\n    aliases: [a]')],
    ['undefined secret "key"', web('secrets:\n- source: key #!')],
    ['duplicate secret target', web('secrets:\n- key\n- source: key #!\n^secrets: {key: {external: true}}')],
    ['invalid restart policy', web('restart: sometimes #!')],
    ['must be lowercase', web('tty: true\nimage: me:a/Zq9@registry.example/web #!')],
    ['invalid reference format', web('tty: true\nimage: "nginx:" #!')],
    ['not a valid repository', web('tty: true\nimage: me:zq9@registry.example/web #!')],
    ['Put the value in quotes', deploy('resources:\n  limits:\n    cpus: 0.5 #!')],
    ['rational number', deploy('resources:\n  limits:\n    cpus: 500m #!')],
    ["invalid suffix: 'mi'", deploy('resources:\n  limits:\n    memory: 512Mi #!')],
    ['at least 4MiB', deploy('resources:\n  limits: {memory: 1G}\n  reservations: {memory: "512"} #!')],
    ['unknown mode', deploy('mode: replicate #!')],
    ['replicas can only', deploy('mode: global\nreplicas: 1 #!')],
    ['Jobs may not', deploy('mode: replicated-job\nupdate_config: {delay: 1s} #!')],
    ['Use any, on-failure', deploy('restart_policy:\n  condition: always #!')],
    ['failure action', deploy('update_config: {failure_action: pause}\nrollback_config: {failure_action: stop} #!')],
    ['must be one of', deploy('update_config:\n  order: start_first #!')],
    ['bigger than 1', deploy('update_config:\n  max_failure_ratio: 30 #!')],
    ['one operator', deploy('placement:\n  constraints:\n  - node.role==manager\n  - node.role=worker #!')],
    ['is invalid', deploy('placement:\n  constraints:\n  - node.role=="manager" #!')],
    ['dnsrr mode', web('ports: [80:80]\ndeploy:\n  endpoint_mode: dnsrr #!')],
  ]),
];

/** @param texts several files are separated by `+++` */
async function expectRefusal([cause, texts, service]: Mistake, more: Partial<RehearsalInput> = {}): Promise<void> {
  const files = texts.split('+++\n').map((text, i) => ({ name: `${i}.yml`, text }));
  const beside = besideOf({ empty: '', 'bad.env': 'export A=zq9\n' });
  const { rehearsal, output } = await reported({ stack: { files, beside }, skipFixes: true, ...more });
  const { name: file, text } = files.find((each) => each.text.includes('#!'))!;
  const found = rehearsal.findings.find(({ kind }) => kind === 'refused');
  expect({ what: found?.what.en, place: found?.place, service: found?.service }).toEqual({
    what: expect.stringContaining(cause),
    place: { file, line: text.slice(0, text.indexOf('#!')).split('\n').length },
    service,
  });
  expect(markersIn(output)).toEqual([]);
}

it.for(commonest)('names the cause and line: %s', (mistake) => expectRefusal(mistake));

it.for(others)('names the cause and line: %s', { tags: 'full' }, (mistake) => expectRefusal(mistake));

it('names the right one of several files', { tags: 'full' }, async () => {
  await expectRefusal(['integer', `${deploy('replicas: two #!')}+++\n${deploy('replicas: 2')}`, 'web']);
  await expectRefusal(['unknown mode', `${deploy('mode: global')}+++\n${deploy('mode: all #!')}`, 'web']);
  await expectRefusal(['mismatched', `${web('^version: "3.7"')}+++\nversion: "3.8" #!\n`]);
  const overlay = 'networks:\n  back:\n    driver: bridge #!\n';
  await expectRefusal(['driver: overlay', `${web('networks: [back]')}+++\n${overlay}`]);
});

it('names the line of an update that Docker refuses', { tags: 'full' }, async () => {
  const before = stackOf(web(''));
  await expectRefusal(['Remove the service first', deploy('mode: global #!'), 'web'], { before });
  await expectRefusal(['TAG', web('environment:\n- A=b\n- B=${TAG:?zq9} #!'), 'web'], { before });
});

it('names the line whose variable has the wrong value', { tags: 'full' }, async () => {
  const text = deploy('resources:\n  limits: {memory: "${A}"}\n  reservations: {memory: "${B}"} #!');
  await expectRefusal(['invalid suffix', text, 'web'], { variables: { A: '1G', B: '1Gi' } });
});

it.for(['\r', '\r\n'])('counts lines that end in %j', async (end) => {
  const { rehearsal } = await reported({ stack: stackOf(web('tyt: true').replaceAll('\n', end)) });
  expect(rehearsal.findings).toMatchObject([{ kind: 'refused', place: { line: 9 } }]);
});

it("doesn't quote the emulator's warnings as part of a refusal", async () => {
  const stack = stackOf(web('ulimits: {nofile: 99}\nnetworks: [typo]'));
  const { rehearsal } = await reported({ stack, showValues: true });
  expect(rehearsal.findings).toMatchObject([{ kind: 'refused', severity: 'error' }]);
  expect(JSON.stringify(rehearsal)).not.toContain('WARNING');
});
