import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { course } from '../../../../src/course/built-in.ts';
import { writeFiles } from '../../../../src/publish/write-site.ts';
import { kitDownloads, lessonFiles } from '../../../../src/features/laptop-kit/build/downloads.ts';
import { resetCommand, startCommand } from '../../../../src/features/laptop-kit/model/kit.ts';
import { startOf } from '../../../../src/lessons/index.ts';

const subjects = [...course.lessons, ...course.challenges];

test('every lesson and challenge has a set-up script, and every script is valid bash', () => {
  const files = lessonFiles(course);
  expect(subjects.filter(({ id }) => !files.has(`lessons/${id}/setup.sh`))).toEqual([]);
  const folder = mkdtempSync(join(tmpdir(), 'kit-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFiles(folder, files);
  const scripts = [...files.keys()].filter((path) => path.endsWith('.sh'));
  // A shell starts processes far faster than the test runner does.
  const checked = spawnSync('bash', ['-ec', 'for script; do bash -n "$script"; done', 'bash', ...scripts], {
    cwd: folder,
    encoding: 'utf8',
  });
  expect(checked).toMatchObject({ status: 0, stderr: '' });
});

test("the zip file has the kit and its lessons, and the site has the lessons' files singly too", () => {
  const downloads = kitDownloads(course);
  const zipped = unzipSync(downloads.get('swarmbox-kit.zip')!);
  expect(strFromU8(zipped['swarmbox-kit/compose.yaml']!)).toBe(readFileSync('kit/compose.yaml', 'utf8'));
  expect(Object.keys(zipped).filter((path) => !path.startsWith('swarmbox-kit/'))).toEqual([]);
  for (const [path, content] of lessonFiles(course))
    for (const copy of [zipped[`swarmbox-kit/${path}`], downloads.get(`swarmbox-kit/${path}`)])
      expect(strFromU8(copy!)).toBe(content);
});

test("the zip file doesn't depend on the files' dates, or on lessons left in the kit's folder", () => {
  const copy = mkdtempSync(join(tmpdir(), 'kit-'));
  onTestFinished(() => rmSync(copy, { recursive: true }));
  cpSync('kit', copy, { recursive: true });
  mkdirSync(join(copy, 'lessons'), { recursive: true });
  writeFileSync(join(copy, 'lessons/old.sh'), '');
  const zipOf = (folder?: string): string =>
    Buffer.from(kitDownloads(course, folder).get('swarmbox-kit.zip')!).toString('base64');
  expect(zipOf(copy)).toBe(zipOf());
});

interface Service {
  profiles?: string[];
  networks: { lab: { ipv4_address: string } };
}

const { services } = parse(readFileSync('kit/compose.yaml', 'utf8'), { merge: true }) as {
  services: Record<string, Service>;
};

test("the commands for the laptop start each lesson's hosts at their addresses", () => {
  for (const { start } of subjects) {
    const { hosts } = startOf(start);
    const named = startCommand(hosts.map(({ name }) => name)).split(' ');
    for (const { name, address } of hosts) {
      const { networks, profiles } = services[name]!;
      expect(networks.lab.ipv4_address).toBe(address);
      if (profiles) expect(named).toContain(name);
    }
  }
});

test('starting over erases every host, but not the hub with its images', () => {
  const hosts = Object.keys(services).filter((name) => name !== 'hub');
  expect(resetCommand).toBe(`docker compose down -v ${hosts.join(' ')}`);
});

test.each([
  'kit/README.md',
  'content/pages/real/laptop/en.mdx',
  'content/pages/real/laptop/ko.mdx',
  'src/features/laptop-kit/build/helpers.sh',
  'tests/conformance/recorder/kit/cache.scenario',
])('%s starts over with the same command', (path) => {
  expect(readFileSync(path, 'utf8')).toContain(resetCommand);
});
