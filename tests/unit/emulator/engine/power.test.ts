import { expect, test } from 'vitest';
import { createLab, type Lab } from '../../../../src/library/index.ts';

const host = 'swarm-manager';

/** Cuts the power some seconds into a command, and boots the host again. */
async function cutDuring(command: string, seconds: number): Promise<Lab> {
  const lab = createLab({ swarm: false });
  await lab.run(`(${command}) > /dev/null 2>&1 &`);
  await lab.advance(seconds);
  await lab.inject({ type: 'power', host, on: false });
  await lab.advance(1);
  await lab.inject({ type: 'power', host, on: true });
  await lab.advance(120);
  return lab;
}

test.each([0.06, 2])('a pull ends with a power cut after %d s, and can be repeated', async (seconds) => {
  const lab = await cutDuring('docker pull postgres', seconds);
  expect((await lab.run('docker images -q postgres')).stdout).toBe('');
  expect((await lab.run('docker pull postgres')).stdout).toContain('Downloaded newer image');
});

test('a build ends with a power cut', async () => {
  const lab = await cutDuring(`printf 'FROM postgres\\nENV A=1' | docker build -t mine -`, 2);
  expect((await lab.run('docker images -q mine')).stdout).toBe('');
});

test('a container that was starting does not run after a power cut', async () => {
  const lab = await cutDuring('docker run -d nginx', 0.25);
  expect((await lab.run(`docker ps -a --format '{{.State}}'`)).stdout).toBe('created\n');
});

test('a pull fails when the engine is killed', async () => {
  const lab = createLab({ swarm: false });
  const { exitCode, stderr } = await lab.run('(sleep 2; systemctl kill -s KILL docker) & docker pull postgres');
  expect([exitCode, stderr]).toEqual([1, 'unexpected EOF\n']);
});
