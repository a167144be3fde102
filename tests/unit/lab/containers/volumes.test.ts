import { expect, it } from 'vitest';
import { createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';

it('fills a volume behind a link to the root without copying it into itself', async () => {
  const lab = createLab(headerOf({ hosts: [{ name: 'one', address: '192.168.99.101' }] }, 'volumes'));
  const typed = (line: string): ReturnType<typeof runCommand> => runCommand(lab, 'one', line);
  await typed('docker run --name linker busybox ln -s / /all && docker commit linker linked');
  await typed('docker run --rm -v data:/all linked true');
  expect((await typed('docker volume ls -q')).stdout).toBe('data\n');
});
