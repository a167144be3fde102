import { expect, it } from 'vitest';
import { isBeyondEmulator } from '../../../src/blocks/outcome.ts';
import { createLab, headerOf, runCommand } from '../../../src/lab/index.ts';

it("doesn't excuse a mistake in a stack file by a key that isn't enforced", async () => {
  const lab = createLab(headerOf({ hosts: [{ name: 'one', address: '192.168.99.101' }], swarm: ['one'] }, 'keys'));
  const line = `echo 'services: {web: {image: nginx, ulimits: {nofile: 99}, networks: [typo]}}' | docker stack deploy -dc - a`;
  const { stderr } = await runCommand(lab, 'one', line);
  expect(stderr).toMatch(/^WARNING: .*Swarmbox[^]*undefined network/);
  expect(isBeyondEmulator(line, stderr)).toBe(false);
});
