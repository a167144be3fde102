// @module-tag slow
import { expect, test } from 'vitest';
import { generateIncident } from '../../src/features/on-call/model/generate.ts';
import type { Incident } from '../../src/features/on-call/model/incident.ts';
import { emulatorVersion } from '../../src/lab/index.ts';
import { IncidentLab } from '../integration/on-call/incident-lab.ts';

function incidentWith(cause: string, version: 1 | 2): Incident {
  for (let seed = 1; seed < 2000; seed++) {
    const incident = generateIncident({ version, difficulty: 'medium', seed });
    if (incident.faults.every((fault) => fault.cause === cause)) return incident;
  }
  throw new Error(`No incident has only the cause ${cause}`);
}

test.each(['docker ps', 'systemctl reload docker', 'systemctl start docker; sleep 20; iptables -F'])(
  '"%s" completes a repair only in scripts from before 0.4.0',
  async (rest) => {
    const incident = incidentWith('broken-daemon-json', 1);
    const line = `sleep 10; rm /etc/docker/daemon.json; ${rest}`;
    const { host } = incident.faults[0].repairs[0].commands[0]!;
    for (const emulator of ['0.3.3', emulatorVersion]) {
      const lab = await IncidentLab.open(incident, { emulator });
      const { output } = await lab.run({ host, line });
      expect(await lab.isResolvedWithin(150), `${emulator}: ${output}${lab.unmet}`).toBe(emulator === '0.3.3');
    }
  },
);

test('a restore that relies on the older layout of a dump works in scripts from before 0.6.0', async () => {
  const incident = incidentWith('deleted-records', 2);
  const { host, line } = incident.faults[0].repairs[0].commands[0]!;
  const lab = await IncidentLab.open(incident, { emulator: '0.5.0' });
  await lab.run({ host, line: line.replace('INTO.*', 'INTO ') });
  expect(await lab.isResolvedWithin(150), lab.unmet).toBe(true);
});
