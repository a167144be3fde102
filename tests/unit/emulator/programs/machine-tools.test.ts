import { describe, expect, it } from 'vitest';
import { bash, Session } from '../bash/machine.ts';

/* The output is that of Debian 12. */

describe('tar', () => {
  it('packs and unpacks a directory, compressed or not', async () => {
    const { out, err, status } = await bash(
      'mkdir -p a/b; echo x > a/b/f; tar czvf a.tgz a; rm -r a; tar tf a.tgz; tar xzf a.tgz -C /tmp; cat /tmp/a/b/f; cat a.tgz | tar xf -; ls a',
    );
    expect({ out, err, status }).toEqual({ out: 'a/\na/b/\na/b/f\na/\na/b/\na/b/f\nx\nb\n', err: '', status: 0 });
  });

  it('reports a missing archive', async () => {
    expect(await bash('tar xf nope.tar')).toEqual({
      out: '',
      err: 'tar: nope.tar: Cannot open: No such file or directory\ntar: Error is not recoverable: exiting now\n',
      status: 2,
    });
  });
});

describe('gzip', () => {
  it('replaces a file by a compressed one and back', async () => {
    expect((await bash('echo hi > f; gzip f; ls; zcat f.gz; gunzip f.gz; ls; gunzip -c f')).out).toBe('f.gz\nhi\nf\n');
  });
});

describe('accounts', () => {
  it('are added, join groups, and can be switched to', async () => {
    const { out } = await bash(
      'useradd -m -s /bin/bash ann && usermod -aG docker ann; su - ann -c "id -un; pwd; echo \\$HOME"; grep ^docker /etc/group; userdel -r ann; ls /home',
    );
    expect(out).toBe('ann\n/home/ann\n/home/ann\ndocker:x:998:ann\n');
  });
});

describe('systemctl', () => {
  it('prints the state of a service, and enables it in sysvinit too', async () => {
    const { out, err } = await bash('systemctl status ssh; systemctl is-active ssh; systemctl enable ssh');
    expect(out).toMatch(
      /^● ssh\.service - OpenBSD Secure Shell server\n {5}Loaded: loaded \(\/lib\/systemd\/system\/ssh\.service; enabled; preset: enabled\)\n {5}Active: active \(running\) since .*\n\n(.*\n){2}.*Started ssh.*\nactive\n$/,
    );
    expect(err).toBe(
      'Synchronizing state of ssh.service with SysV service script with /lib/systemd/systemd-sysv-install.\nExecuting: /lib/systemd/systemd-sysv-install enable ssh\n',
    );
  });
});

describe('top', () => {
  it('prints once with -n1, and fails without a terminal', async () => {
    const { out } = await bash('top -b -n1 | head -7 | tail -1');
    expect(out).toBe('    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND\n');
    expect(await bash('top')).toEqual({ out: '', err: 'top: failed tty get\n', status: 1 });
  });

  it('redraws its screen until q', async () => {
    const session = new Session();
    await session.pass();
    expect(await session.type('top\r', 1)).toContain('Tasks:');
    expect(await session.pass(3)).toContain('Tasks:');
    expect(await session.type('q')).toContain('root@swarm-manager');
    expect(await session.type('echo ok\r')).toContain('ok\r\n\x1b');
  });
});

describe('a program that is not emulated', () => {
  it('says so in one line', async () => {
    const { err, status } = await bash('docker-machine ls');
    expect(err).toMatch(/^docker-machine is not emulated by Swarmbox\..*\n$/);
    expect(status).toBe(1);
  });
});

describe('sysctl', () => {
  it('keeps its settings', async () => {
    const { out, err } = await bash('sysctl -w vm.max_map_count=262144; sysctl -n vm.max_map_count; sysctl no.such');
    expect(out).toBe('vm.max_map_count = 262144\n262144\n');
    expect(err).toBe('sysctl: cannot stat /proc/sys/no/such: No such file or directory\n');
  });
});

describe('column', () => {
  it('aligns a table', async () => {
    expect((await bash("printf 'a bb\\nccc d\\n' | column -t")).out).toBe('a    bb\nccc  d\n');
  });
});
