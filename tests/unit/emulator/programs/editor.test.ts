import { expect, it } from 'vitest';
import { createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';

const lab = (): ReturnType<typeof createLab> =>
  createLab(headerOf({ hosts: [{ name: 'swarm-manager', address: '192.168.99.101' }] }, 'edit'));

it('vi and nano ask the page to open its editor', async () => {
  const { stdout, exit } = await runCommand(lab(), 'swarm-manager', 'cd /tmp; nano +3 a.yml', {
    terminal: { cols: 80, rows: 24 },
  });
  expect(stdout).toContain('\x1b]7700;edit;swarm-manager;/tmp/a.yml\x07');
  expect(exit).toBe(0);
});

it('vi without a terminal names another way', async () => {
  const { stderr, exit } = await runCommand(lab(), 'swarm-manager', 'vi a.yml');
  expect(stderr).toBe('vi: not emulated by Swarmbox; write the file with: cat > a.yml (end with Ctrl-D)\n');
  expect(exit).toBe(1);
});
