import { beforeAll, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, type Lab } from '../../../../src/lab/index.ts';

/* Monitors mount what the kernel shows of the host: cAdvisor, node-exporter, Portainer's agent, Datadog. */

let lab: Lab;
const run = (line: string) => runCommand(lab, 'node1', line);

beforeAll(() => {
  lab = createLab(headerOf({ hosts: [{ name: 'node1', address: '192.168.99.101' }] }, 'binds'));
});

describe("a container with the host's own folders", () => {
  it.each(['/sys:/sys:ro', '/sys:/sys', '/proc:/proc:ro', '/proc:/host/proc:ro', '/dev:/dev:ro', '/run:/run:ro'])(
    'starts with -v %s',
    async (bind) => {
      expect(await run(`docker run --rm -v ${bind} alpine true`)).toMatchObject({ stderr: '', exit: 0 });
    },
  );

  it('leaves its limits out of them', async () => {
    // Unlike find, a shell function adds no process of its own to /proc.
    const list = 'walk() { for f; do echo "$f"; [ -L "$f" -o ! -d "$f" ] || walk "$f"/*; done; }; walk /sys /proc';
    const container = 'docker run --rm -m 64m --sysctl net.core.somaxconn=9 -v /sys:/sys -v /proc:/proc alpine true';
    const [before, after] = (await run(`${list}; ${container} && echo; ${list}`)).stdout.split(/^\n/m);
    expect(before).toContain('/proc/sys/net/core/somaxconn\n');
    expect(after).toBe(before);
  });

  it('sees what is mounted below them', async () => {
    const { stdout } = await run(
      'docker run --rm -v /:/rootfs:ro alpine sh -c "cat /rootfs/proc/uptime; ls /rootfs/run /rootfs/dev/null; touch /rootfs/run/x"',
    );
    expect(stdout).toMatch(/^[\d.]+ [\d.]+\n\/rootfs\/dev\/null\n\n\/rootfs\/run:\n(.*\n)*docker.sock\n/);
    expect((await run('ls /run/x')).exit).not.toBe(0);
    const plain = 'docker run --rm --mount type=bind,src=/,dst=/rootfs,bind-recursive=disabled alpine ls /rootfs/proc';
    expect((await run(plain)).stdout).toBe('');
  });
});
