import { describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand } from '../../../src/lab/index.ts';
import { emulatedDoc, written } from '../../../scripts/generate/emulated-doc.ts';
import { families } from '../../../scripts/generate/emulated.ts';

describe('the list of emulated commands', () => {
  it('is up to date; otherwise run `node scripts/generate/emulated-doc.ts`', async () => {
    expect(written()).toBe(await emulatedDoc());
  });

  it('marks as refused only flags that are refused', async () => {
    const hosts = [{ name: 'host', address: '192.168.99.101' }];
    const lab = createLab(headerOf({ hosts, swarm: ['host'], engine: 29 }, 'flags'));
    const values: Record<string, string> = {
      'ca-cert': 'ca.pem',
      'ca-key': 'ca.pem',
      'external-ca': 'protocol=cfssl,url=https://ca',
      'limit-bytes': '1G',
      'memory-swap': '1G',
      'memory-swappiness': '10',
      'required-bytes': '1G',
      secret: 'a=b',
    };
    const more: Record<string, string> = {
      'ca-cert': '--rotate --ca-key ca.pem',
      'ca-key': '--rotate --ca-cert ca.pem',
      'external-ca': '--rotate --ca-cert ca.pem',
    };
    const rows = (await families()).flatMap((family) => family.rows);
    expect(rows.flatMap(({ refused }) => refused).length).toBeGreaterThan(10);
    for (const { path, refused } of rows)
      for (const option of refused) {
        const [command, flag] = [path.replace('docker ', ''), option.replace('--', '')];
        // `swarm init` fails on a host that is in a swarm already.
        const before = command === 'swarm init' ? 'docker swarm leave --force' : 'docker swarm init';
        await runCommand(lab, 'host', before);
        if (command === 'swarm ca') await runCommand(lab, 'host', 'docker swarm ca > ca.pem');
        const context = command === 'buildx build' && flag !== 'check' ? '.' : '';
        const operand = command.startsWith('service ') ? 'nginx' : '';
        const line = `docker ${command} ${command === 'swarm ca' ? more[flag] : context} --${flag}${flag === 'verbose' ? '' : ` '${values[flag] ?? 'x'}'`} ${operand}`;
        expect((await runCommand(lab, 'host', line)).stderr, line).toContain('not emulated');
      }
  });
});
