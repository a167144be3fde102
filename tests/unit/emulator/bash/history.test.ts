import { describe, expect, it } from 'vitest';
import { machine, Session } from './machine.ts';

async function withPast(): Promise<Session> {
  const on = machine();
  on.host.root.files.writeFile('/root/.bash_history', '#1780000000\necho old\necho undated\n');
  const session = new Session(80, 24, on);
  await session.pass();
  return session;
}

describe('~/.bash_history', () => {
  it('comes before what is typed, with its times', async () => {
    const session = await withPast();
    expect(await session.type('history\r')).toContain('1  echo old\r\n    2  echo undated\r\n    3  history\r\n');
    expect(await session.type("HISTTIMEFORMAT='%F %T ' history\r")).toContain('1  2026-05-28 20:26:40 echo old');
    expect(await session.type('!1\r')).toContain('\nold\r\n');
  });

  it('gets new lines from history -a, and no shell reads a line twice', async () => {
    const session = await withPast();
    await session.type('history -a\r');
    await session.type('bash\r');
    expect(await session.type('history\r')).toContain('3  history -a\r\n    4  bash\r\n    5  history\r\n');
    expect(session.host.root.files.readFile('/root/.bash_history')).toMatch(/undated\nhistory -a\n$/);
  });
});
