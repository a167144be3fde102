import { describe, expect, it } from 'vitest';
import { readBlocks, readOptions, type BlockSource } from '../../../src/blocks/page.ts';

const stack = 'services:\n  web:\n    image: nginx';
const read = (...sources: Partial<BlockSource>[]) =>
  readBlocks(sources.map((source) => ({ text: stack, language: '', title: '', lead: '', options: '', ...source })));
const pathOf = (...sources: Partial<BlockSource>[]) => read(...sources).find((block) => block?.file)?.file?.path;

describe('a file', () => {
  it('is named by its title, a comment, the sentence before it or an option', () => {
    expect(read({ title: 'stack.yml' })[0]!.file).toEqual({ path: 'stack.yml', content: `${stack}\n` });
    expect(pathOf({ text: `# app/stack.yaml\n${stack}` })).toBe('app/stack.yaml');
    expect(pathOf({ language: 'yaml', lead: 'Copy old.yml, and save this as shop.yml.' })).toBe('shop.yml');
    expect(pathOf({ lead: 'docker-compose.yml을 만들어요.' })).toBe('docker-compose.yml');
    expect(pathOf({ text: 'a', options: 'file=/etc/motd' })).toBe('/etc/motd');
    expect(pathOf({ text: 'FROM nginx', lead: 'Create a Dockerfile:' })).toBe('Dockerfile');
    expect(pathOf({ text: 'print(1)', language: 'python', lead: 'Put this into app.py' })).toBe('app.py');
  });

  it('is named by the editor that the block before opens, which then needs no button', () => {
    const blocks = read({ text: '$ sudo nano stack.yml' }, {});
    expect(blocks.map((block) => block?.file?.path)).toEqual([undefined, 'stack.yml']);
    expect(blocks[0]).toBeUndefined();
  });

  it('is named by the command that deploys it', () => {
    expect(pathOf({}, { text: 'docker stack deploy --compose-file=shop.yml shop' })).toBe('shop.yml');
  });

  it.each(['  ', '    ', '\t', '\u00a0\u00a0'])('loses the indentation %j that all of its lines have', (margin) => {
    const indented = (text: string): string => text.replace(/^(?=.)/gm, margin);
    const settings = 'global:\n\n  scrape_interval: 5s';
    for (const [text, path, source] of [
      [stack, 'site.yml', { language: 'yaml', lead: 'Create a file called site.yml:' }],
      [stack, 'compose.yaml', { language: 'bash', lead: 'compose.yaml 파일을 만들어요.' }],
      [settings, 'prometheus.yml', { language: 'yaml', lead: 'Save this as prometheus.yml:' }],
      ['FROM nginx', 'Dockerfile', { lead: 'The Dockerfile:' }],
      ['if a:\n    b()', 'app.py', { language: 'python', title: 'app.py' }],
      ['#!/bin/sh\ndocker ps', 'list.sh', { language: 'sh', lead: 'Save this as list.sh:' }],
    ] as const)
      expect(read({ ...source, text: indented(text) })[0]?.file).toEqual({ path, content: `${text}\n` });
    expect(pathOf({ text: indented(stack) }, { text: 'docker stack deploy -c shop.yml shop' })).toBe('shop.yml');
  });

  it('is not a fragment, or a block that nothing names', () => {
    const lead = 'Add this to stack.yml:';
    expect(pathOf({})).toBeUndefined();
    expect(pathOf({ language: 'yaml', lead, text: '    deploy:\n      replicas: 3' })).toBeUndefined();
    expect(pathOf({ language: 'yaml', lead, text: 'deploy:\n  replicas: 3' })).toBeUndefined();
    const under = 'In site.yml, put this under the service:';
    expect(pathOf({ language: 'yaml', lead: under, text: '    deploy:\n      replicas: 3' })).toBeUndefined();
    expect(pathOf({ title: 'stack.yml', text: `${stack}\n    ...` })).toBeUndefined();
    expect(pathOf({ language: 'json', lead, text: '{}' })).toBeUndefined();
  });

  it('may be what a transcript shows below an editor, or below cat if nothing has made the file', () => {
    const fileOf = (...texts: string[]) => read(...texts.map((text) => ({ text }))).at(-1)!.commands[0]!.file;
    expect(fileOf(`$ vi stack.yml\n${stack}`)).toEqual({ path: 'stack.yml', content: `${stack}\n` });
    expect(fileOf(`$ cat stack.yml\n${stack}`)?.path).toBe('stack.yml');
    expect(fileOf('$ cp a.yml stack.yml', `$ cat stack.yml\n${stack}`)).toBeUndefined();
    expect(fileOf('$ cat /etc/resolv.conf\nnameserver 1.1.1.1')).toBeUndefined();
  });
});

it('runs shell blocks only, unless they are skipped', () => {
  const text = '$ docker ps';
  const blocks = read({ text, language: 'Console' }, { text, language: 'python' }, { text, options: 'skip' }, { text });
  expect(blocks.map((block) => block?.commands.length)).toEqual([1, undefined, undefined, 1]);
});

it('runs an indented command, also if it has Korean words', () => {
  expect(read({ text: '\tdocker service ps <서비스>' })[0]?.commands[0]?.text).toBe('docker service ps <서비스>');
});

it('reads options as people write them', () => {
  expect(readOptions('skip')).toEqual({ skip: '' });
  expect(readOptions(' host = worker1, fails ')).toEqual({ host: 'worker1', fails: '' });
  expect(readOptions('Host: "worker1" file=\'my stack.yml\'')).toEqual({ host: 'worker1', file: 'my stack.yml' });
});

it('takes a block of output for the sample of the command before it', () => {
  const blocks = read(
    { text: 'curl web' },
    { text: 'hello from web', language: 'bash', lead: 'The output:' },
    { text: 'ID' },
  );
  expect(blocks).toMatchObject([
    { commands: [{ sample: ['hello from web'], isSampleInNextBlock: true }] },
    undefined,
    undefined,
  ]);
  expect(read({ text: 'ls' }, { text: 'a = 1', lead: 'Change this setting:' })[0]!.commands[0]!.sample).toEqual([]);
});

describe('a command in a block of its own', () => {
  const [init, join] = ['docker swarm init', 'docker swarm join --token <T> 10.0.0.1:2377'];

  it.each([
    [init, 'You should see a line like this one:', join, ''],
    ['docker swarm join-token worker', 'Run it once. It prints:', join, 'sh'],
    [init, '다음과 같이 출력돼요.', join, 'bash'],
    [init, '', join, 'output'],
    ['tail -1 /root/up.sh', 'Expected output:', 'docker service ls', ''],
    ['history -p !!', 'The output looks like this:', 'docker ps', 'text'],
  ])('is the sample of %j after %j', (command, lead, text, language) => {
    const [first, second] = read({ text: command, language: 'sh' }, { text, lead, language });
    expect([first!.commands[0]!.sample, second]).toEqual([[text], undefined]);
  });

  it.each([
    ['Copy the command from the output, and run it:', join],
    ['On each worker, like this:', join],
    ['출력된 명령을 워커에서 실행하세요.', join],
    ['', join],
    ['This prints the nodes:', 'docker node ls'],
    ['Check the output:', 'docker info'],
    ['Output:', '$ docker node ls'],
    ['Output:', 'docker node ls\nID   HOSTNAME'],
  ])('is run after %j', (lead, text) => {
    expect(read({ text: init }, { text, lead })[1]?.commands).toHaveLength(1);
  });
});

describe('a block below the name of a file', () => {
  it.each([
    ['main.py', 'main.py'],
    ['2. File: api/deps.txt', 'api/deps.txt'],
    ["We need two files. Here's the complete server.js:", 'server.js'],
    ['Your nginx.conf should look like this:', 'nginx.conf'],
    ['alerts.yml', 'alerts.yml'],
    ['main.py 파일은 다음과 같아요.', 'main.py'],
  ])('is that file after %j', (lead, path) => {
    expect(pathOf({ text: 'one\ntwo', lead })).toBe(path);
  });

  it.each(['In main.py, change this line:', 'The output of main.py:', 'main.py (excerpt)', 'compose.yaml'])(
    'is not that file after %j',
    (lead) => expect(pathOf({ text: 'one\ntwo', lead })).toBeUndefined(),
  );
});
