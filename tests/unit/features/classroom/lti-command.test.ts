// @module-tag slow
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';

test('an operator registers an LMS by hand, extends it and removes it', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'lti-command-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const database = join(folder, 'class.db');
  const lti = (line: string): string => {
    const args = ['src/bin/swarmbox.ts', 'lti', ...line.split(/\s+/), '--database', database];
    const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    return stdout + stderr;
  };
  expect(lti('list')).toContain('Start the class server first');
  await openSqlite(database).close();

  expect(lti('invite http://lms.example --address https://class.example')).toContain('LTI needs HTTPS');
  expect(lti('urls --address https://class.example/swarm/')).toContain('https://class.example/swarm/class/lti/login');
  const [id] = lti(`add --address https://class.example --issuer https://lms.example --client-id 7 --deployment 1
    --login-url https://sso.example/auth --token-url https://sso.example/token --keys-url https://sso.example/keys`).split(
    ' ',
  );
  lti(`allow ${id} --deployment 2 --origin https://school.example/courses`);
  expect(lti('list')).toMatch(/deployments {2}1, 2\n[^]*https:\/\/sso\.example, https:\/\/school\.example\n/);
  expect(lti(`remove ${id}`)).toContain('Removed');
  expect(lti('list')).toContain('No LMS');
});
