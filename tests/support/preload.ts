import { parts as engine } from '../../src/emulator/engine/parts.ts';
import { daemonParts } from '../../src/emulator/engine/daemon-parts.ts';
import { onDemand } from '../../src/emulator/engine/on-demand.ts';
import { noisePart } from '../../src/emulator/host/files/device.ts';
import { sshSessions } from '../../src/emulator/host/ssh/server.ts';
import { rollout } from '../../src/emulator/swarm/orchestrator/rollouts.ts';
import { provide, type Part } from '../../src/emulator/sim/index.ts';
import { nodeChanges } from '../../src/emulator/swarm/control/on-demand.ts';
import { parts as swarm } from '../../src/emulator/swarm/control/parts.ts';

/*
 * Load all parts in advance: tests of engines and swarms without a lab use a plain clock, which cannot await an import.
 */

for (const part of Object.values<Part<unknown>>({
  ...engine,
  ...daemonParts,
  ...onDemand,
  ...swarm,
  noisePart,
  nodeChanges,
  sshSessions,
  rollout,
}))
  provide(part, await part());
