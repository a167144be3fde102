import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isLocalAddress } from '../../../src/blocks/addresses.ts';
import { clusterOf } from '../../../src/blocks/cluster.ts';
import { isHeader } from '../../../src/lab/script/valid-header.ts';

it('any text gives a valid cluster, in which each host has a usable address of its own', async () => {
  const names = fc.constantFrom('node1', 'Node1', 'node2', 'swarm-manager', 'worker-01', 'is', '|', '\t', '\n');
  const addresses = fc.oneof(fc.ipV4(), fc.constantFrom('10.0.0.254', '10.0.0.1', '172.17.0.2', '999.1.1.1'));
  await fc.assert(
    fc.property(fc.array(fc.oneof(names, addresses), { maxLength: 30, size: 'max' }), (words) => {
      const { header } = clusterOf({ hosts: '', swarm: '' }, [], words.join(' '));
      const given = header.topology.hosts.map(({ address }) => address);
      expect(isHeader(header)).toBe(true);
      expect([...new Set(given)].filter((address) => !isLocalAddress(address))).toEqual(given);
    }),
  );
});

it('gives a page Engine 28 unless its attribute chooses 29', () => {
  const engineOf = (engine: string) => clusterOf({ hosts: '', swarm: '', engine }, [], '').header.topology.engine;
  expect(['', '28', ' 29 '].map(engineOf)).toEqual([undefined, undefined, 29]);
  expect(() => engineOf('latest')).toThrow('engine: write 28 or 29, not "latest"');
});
