// @module-tag slow
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/features/rehearsal/model/index.ts';

/** Runs the package's command from this checkout. */
function swarmbox(...args: string[]): { status: number | null; stdout: string; stderr: string } {
  return spawnSync(process.execPath, ['scripts/swarmbox.mjs', ...args], { encoding: 'utf8' });
}

describe('swarmbox', () => {
  it('prints its version and its commands', () => {
    const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
    expect(swarmbox('--version')).toMatchObject({ status: 0, stdout: `${version}\n`, stderr: '' });
    const { status, stdout } = swarmbox('--help');
    expect(status).toBe(0);
    for (const word of ['--port', '--host', '--open', 'serve', 'lab', 'grade', 'prove', 'scorm', 'rehearse', 'replay'])
      expect(stdout).toContain(word);
  });

  it('runs a lab on Engine 28 unless it is asked for 29', () => {
    expect(swarmbox('lab', 'docker -v').stdout).toContain('Docker version 28.2.2');
    expect(swarmbox('lab', '--engine', '29', 'docker -v').stdout).toContain('Docker version 29.7.2');
    expect(swarmbox('lab', '--engine', '30', 'docker -v')).toMatchObject({
      status: 2,
      stderr: '--engine must be one of 28, 29, not "30"\n',
    });
  });

  it.each(['serve', 'lab', 'prove', 'scorm', 'rehearse', 'replay', 'grade'])('tells the options of %s', (name) => {
    const { status, stdout } = swarmbox(name, '--help');
    expect(status).toBe(0);
    expect(stdout).toMatch(new RegExp(`^usage: swarmbox ${name} .*\n(.*\n)*  --`));
  });

  it('explains what the commands of a lab led to, and suggests a name for a wrong one', () => {
    const create = 'docker service create -d --name web --constraint node.labels.a==b nginx';
    const { status, stdout, stderr } = swarmbox('lab', '--why', 'webb', '--why', 'web.1', create);
    expect(stdout).toMatch(/Why is web.1 Pending\?\n.*node.labels.a==b isn't met[^]*See it on a real swarm/);
    expect(stderr).toContain('Did you mean "web"?');
    expect(status).not.toBe(0);
  });

  it.each([
    [['sevre'], 'Unknown command "sevre".'],
    [['--prot', '80'], "Unknown option '--prot'"],
    [['--port', 'http'], '--port must be a whole number from 0 to 65535, not "http"'],
    [['serve', '--nodes', '0'], '--nodes must be a whole number from 1 to 100, not "0"'],
    [['serve', '--nodes', '3', '--managers', '4'], '--managers must be a whole number from 1 to 3, not "4"'],
    [['serve', '--rate', 'fast'], '--rate must be between 0 and 1000, not "fast"'],
    [['serve', '--address', '0.0.0.0'], '0.0.0.0 is not a loopback address'],
    [['lab', '--hots', 'a', 'ls'], "Unknown option '--hots'"],
    [['lab', '--host', 'a', 'ls'], 'Unknown host "a". Choose from: swarm-manager, swarm-worker1, swarm-worker2'],
    [['prove'], 'usage: swarmbox prove'],
    [['prove', 'no-such-file.json'], 'no-such-file.json: ENOENT'],
    [['scorm'], 'usage: swarmbox scorm'],
    [['scorm', 'a.json', 'b.json'], 'The output file must end in .zip, but you gave b.json'],
    [['scorm', 'no-such-file.json'], "no-such-file.json doesn't exist"],
    [['scorm', 'package.json', '--challenges'], '--challenges needs a course'],
    [['scorm', 'content/challenges/ghosts', '--challenges'], "Pass the course's folder instead: content"],
    [['rehearse'], 'usage: swarmbox rehearse'],
    [['rehearse', 'no-such-file.yml'], 'no-such-file.yml: ENOENT'],
    [['rehearse', '--hosts', '0', 'README.md'], '--hosts must be a whole number from 1 to 100, not "0"'],
    [['rehearse', '--swarm', 'package.json', 'README.md'], 'package.json: This text describes no swarm.'],
    [['rehearse', '--release', 'web', 'deploy/stack.yml'], '--release must be one of server, not "web"'],
    [['rehearse', 'docs'], 'docs: This is a folder.'],
    [['rehearse', '--before', 'README.md', 'package.json'], "This isn't valid YAML"],
    [['grade', '--shift', '4127', 'a.txt'], "--shift must be a shift's ID"],
    [['replay'], 'usage: swarmbox replay'],
    [['replay', 'no-such-file.json'], "no-such-file.json doesn't exist"],
    [['replay', 'package.json'], "package.json isn't a swarm recording: it has no scenario"],
    [['replay', 'README.md'], "README.md isn't valid JSON: "],
    [['lab', '--wait', 'abc', 'ls'], '--wait must be a number of seconds, not "abc"'],
    [['serve', '--images', 'package.json'], 'package.json: It has no field "name". Its fields are images, logins.'],
  ])('says in its first line what is wrong with %j', (args, message) => {
    const { status, stdout, stderr } = swarmbox(...args);
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr.split('\n')[0]).toContain(message);
  });

  it('reads files as Windows saves them, and names an older encoding', () => {
    const folder = mkdtempSync(join(tmpdir(), 'saved-'));
    const save = (name: string, ...bytes: (Buffer | number[])[]): string => {
      writeFileSync(join(folder, name), Buffer.concat(bytes.map((each) => Buffer.from(each as Buffer))));
      return join(folder, name);
    };
    const utf16 = save('utf16.json', [0xff, 0xfe], Buffer.from('{ "title": "첫 실습" }', 'utf16le'));
    // `{ "title": "서비스 이름 값" }`
    const korean = [0xbc, 0xad, 0xba, 0xf1, 0xbd, 0xba, 0x20, 0xc0, 0xcc, 0xb8, 0xa7, 0x20, 0xb0, 0xaa];
    const old = save('old.json', Buffer.from('{ "title": "'), korean, Buffer.from('" }'));
    try {
      expect(swarmbox('prove', utf16)).toMatchObject({ status: 0, stderr: '' });
      for (const command of ['prove', 'replay'])
        expect(swarmbox(command, old)).toMatchObject({
          status: 2,
          stderr: `${old}: This doesn't look like a text file. Save it as UTF-8 and try again.\n`,
        });
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it('proves a folder, warns about Markdown, and packs nothing that it rejects', () => {
    const folder = mkdtempSync(join(tmpdir(), 'exercises-'));
    const [good, bad, zip] = ['2.json', '10.json', 'out.zip'].map((name) => join(folder, name)) as [
      string,
      string,
      string,
    ];
    writeFileSync(good, JSON.stringify({ hosts: 1, steps: [{ title: 'Read', text: '> Careful' }] }));
    writeFileSync(bad, JSON.stringify({ hosts: 1, setup: ['false'] }));
    writeFileSync(join(folder, '._2.json'), '\0');
    try {
      expect(swarmbox('prove', folder)).toMatchObject({
        status: 1,
        stdout: `${good}: starts unsolved and can be solved\n${bad}: setup[0]: exit 1: \n`,
        stderr: `${good}: steps[0].text: warning: block quotes aren't supported\n`,
      });
      expect(swarmbox('scorm', bad, zip)).toMatchObject({ status: 1, stdout: `${bad}: setup[0]: exit 1: \n` });
      expect(existsSync(zip)).toBe(false);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it('rehearses a stack file, and exits with 1 for an error or a warning on request, and 2 without its files', () => {
    const folder = mkdtempSync(join(tmpdir(), 'rehearsed-'));
    const save = (name: string, text: string): string => {
      writeFileSync(join(folder, name), text);
      return join(folder, name);
    };
    const old = save('old.yml', 'services: { web: { image: "nginx:1.25" } }');
    const next = save('shop.yml', 'services:\n  web:\n    image: nginx:1.27\n');
    const twice = save(
      'twice.yml',
      'services:\n  a: { image: "nginx:1.27", ports: ["80:80"] }\n  b: { image: "nginx:1.27", ports: ["80:80"] }\n',
    );
    try {
      const changed = swarmbox('rehearse', '--changes', '--hosts', '1', '--before', old, next);
      expect(changed).toMatchObject({ status: 0, stderr: '' });
      const strict = ['--changes', '--hosts', '1', '--fail-on', 'warning', '--format', 'markdown'];
      expect(swarmbox('rehearse', ...strict, '--before', old, next)).toMatchObject({
        status: 1,
        stdout: expect.stringMatching(/^## .*\n\n### What changes/),
      });
      expect(changed.stdout).toMatch(/image +nginx:1\.25 → nginx:1\.27 +restarts tasks +shop\.yml:3/);
      const lacking = save('lacking.yml', 'services: { web: { image: nginx, env_file: .env } }');
      expect(swarmbox('rehearse', '--hosts', '1', lacking)).toMatchObject({
        status: 2,
        stdout: expect.stringMatching(/^Not checked/),
      });
      const refused = swarmbox('rehearse', '--json', '--name', 'own', twice);
      expect(refused.status).toBe(1);
      const { name, findings } = JSON.parse(refused.stdout) as Rehearsal;
      expect([name, findings.map(({ kind }) => kind)]).toEqual(['own', ['port-taken']]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it('runs lines on a lab, and ends with the status of the last that failed', () => {
    const { status, stdout } = swarmbox(
      'lab',
      '--host',
      'swarm-worker1',
      '--wait',
      '1.5',
      'hostname',
      'docker node ls',
      'true',
    );
    expect(status).toBe(1);
    expect(stdout).toMatch(/^root@swarm-worker1:~# hostname\nswarm-worker1\n\[exit 0, /);
    expect(stdout).toContain('This node is not a swarm manager');
  });
});
