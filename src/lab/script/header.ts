import { parseRfc3339 } from '../../emulator/sim/index.ts';
import type { EngineChoice, LabHeader, Topology } from '../port.ts';

/* Creates the headers of labs, without importing the emulator: pages write headers, but only their workers run labs.
 */

export { engineFor, engines } from '../../emulator/api/releases.ts';

/**
 * The version of the emulator's rules. Raise it when a script may replay differently. Scripts of another version are still
 * replayed, with a notice.
 */
export const emulatorVersion = '0.9.0';

/** Whether a script was recorded under other rules. Its digests cannot rule out a difference: none follows its last inputs. */
export const isOfOtherVersion = ({ emulator }: LabHeader): boolean => emulator !== emulatorVersion;

/** The versions whose marks still stand, because `older-rules.ts` keeps the rules that solutions are known to rely on. */
const gradedAsBefore = [emulatorVersion, '0.8.0', '0.7.0', '0.6.0', '0.5.0', '0.4.0'];

/** Whether honest work may miss its goal in a replay, so that a miss proves nothing. */
export const mayLoseMarks = ({ emulator }: LabHeader): boolean => !gradedAsBefore.includes(emulator);

/** Whether a script was recorded by an emulator older than 0.`minor`.0. */
export const isRecordedBefore = ({ emulator }: Pick<LabHeader, 'emulator'>, minor: number): boolean =>
  Number(/^0\.(\d+)\./.exec(emulator)?.[1]) < minor;

/** The start time of a lab whose maker sets none. */
const firstInstant = parseRfc3339('2026-11-02T09:00:00Z') ?? 0;

/**
 * The default cluster of tools and programs: `swarm-manager`, `swarm-manager2` …, then `swarm-worker1` ….
 *
 * @param nodes the number of hosts
 * @param managers the number of managers among them
 * @param swarm whether they form a swarm
 */
export function topologyOf({ nodes, managers, swarm }: { nodes: number; managers: number; swarm: boolean }): Topology {
  const hosts = Array.from({ length: nodes }, (_, i) => ({
    name: i === 0 ? 'swarm-manager' : i < managers ? `swarm-manager${i + 1}` : `swarm-worker${i - managers + 1}`,
    address: `192.168.99.${101 + i}`,
  }));
  return { hosts, ...(swarm ? { swarm: hosts.map(({ name }) => name) } : {}) };
}

/** The same hosts with an engine. A topology never names 28, so that the headers of stored labs stay equal to new ones. */
export const withEngine = ({ engine: _, ...topology }: Topology, engine: EngineChoice | undefined): Topology =>
  engine === 29 ? { ...topology, engine } : topology;

/** The same lab with an engine. */
export const onEngine = (header: LabHeader, engine: EngineChoice | undefined): LabHeader => ({
  ...header,
  topology: withEngine(header.topology, engine),
});

/** A header for a new lab. */
export function headerOf(topology: Topology, seed: string): LabHeader {
  return { format: 1, emulator: emulatorVersion, seed, start: firstInstant, topology, images: 'default' };
}
