// @module-tag slow
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { replay } from '../../../../src/bin/shared/transcript.ts';
import { createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';
import { options } from '../../../conformance/images.ts';
import { ownRecordings, readRecordings } from '../../../conformance/recordings.ts';

/*
 * A real journal has many more lines than ours, in an order that varies. So each of our lines must be one that the real
 * daemon wrote, and the lines that explain a fault must be on the same host on both sides.
 */

const recordings = readRecordings(join(ownRecordings, '../journals'));
const isLog = ({ cmd = '' }: { cmd?: string }): boolean => /^(journalctl|dmesg)/.test(cmd);

/** Lines without what differs between swarms or installations, and without session IDs, which we don't have. */
const shapes = (text = ''): string[] =>
  text
    .replace(/^time="\S+" | session(\.id|ID)=\w+| config=.*|: unknown(?=" module)/gm, '')
    .replace(/(commit|version|backoff|memcg|cpuset)=[^\s,]+/g, '$1')
    // After an engine's restart, it depends on timing which of these its old tasks fail with.
    .replace(/No such container: [^"]+|cannot create a swarm scoped network[^"]+/g, 'lost')
    .replace(/endpoint [a-z]+_[a-z]+/g, 'endpoint')
    .replace(/\{\w{25} /g, '{ ')
    .replace(/\b([\da-z]{25}|[\da-f]{12,64})\b|(?<!:)\b\d+\b|\d+(?=kB)/g, '#')
    .split('\n');

const real = new Set(recordings.flatMap(({ steps }) => steps.filter(isLog).flatMap(({ stdout }) => shapes(stdout))));

/** For each scenario, what each of its journals has to show. */
const evidence: Record<string, string[][]> = {
  tasks: [
    [
      'pulling image failed',
      'No such image',
      'non-zero exit',
      'executable file not found',
      'bind source path',
      'unhealthy container',
      'using the force',
      'port is already allocated',
      'failed to allocate network IP',
      'while allocating VIP',
      'Pool overlaps',
      'Swarm is encrypted',
      'Reloaded configuration',
      'Error reloading',
      'repeated too quickly',
    ],
  ],
  ports: [
    [
      'no acks received',
      ':7946: i/o timeout',
      ':2377: connect: connection refused',
      'shutting down certificate renewal',
    ],
    ['NodeFailed', 'NodeLeft', 'successfully registered'],
    ['heartbeat to manager', 'session initiation timed out', 'was removed from swarm'],
  ],
  quorum: [
    ['error sending message to peer', 'quorum is not active', 'lost leader', 'new election', 'does not have a leader'],
    ['elected leader'],
  ],
};

describe('the journal', () => {
  it.each(Object.entries(evidence))('has the real lines about %s', async (name, wanted) => {
    const recording = recordings.find(({ scenario }) => scenario === name)!;
    const answers = await replay(recording, options);
    for (const [n, { i, stdout }] of recording.steps.filter(isLog).entries()) {
      const ours = answers.find((answer) => answer.i === i)?.stdout;
      expect.soft([...new Set(shapes(ours))].filter((line) => !real.has(line))).toEqual([]);
      for (const text of [stdout, ours]) expect.soft(wanted[n]!.filter((part) => !text?.includes(part))).toEqual([]);
    }
  });

  it('has the real lines about a lack of memory and disk space', async () => {
    const lab = createLab(headerOf({ hosts: [{ name: 'node1', address: '192.168.99.101' }] }, 'journal'));
    await runCommand(lab, 'node1', `docker run -m 16m alpine sh -c 'x=a; while :; do x=$x$x; done'`);
    await runCommand(lab, 'node1', `docker run -d alpine sh -c 'while sleep 1; do echo a; done'`);
    const { storage } = lab.cluster.machines.get('node1')!.host;
    storage.used = storage.size;
    const { stdout } = await runCommand(lab, 'node1', 'sleep 3; dmesg -t | grep oom; journalctl -o cat -g "no space"');
    expect(shapes(stdout.trim())).toHaveLength(4);
    expect(shapes(stdout).filter((line) => !real.has(line))).toEqual([]);
  });
});
