import { frameBytes } from '../../host/kernel/network-files.ts';
import { memoryOf, processorTimeOf } from '../../host/process/usage.ts';
import { Channel, rfc3339, run, second, sleep, toNanoseconds, type Co, type Micros } from '../../sim/index.ts';
import type { Answer, Call } from '../api/call.ts';
import { flag } from '../api/query.ts';
import type { Daemon } from '../daemon.ts';
import type { Container } from './container.ts';

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** Returns a function that takes a sample. Each has the processor's counters from the one before it too. */
function sampler({ host, clock }: Daemon, container: Container): () => Record<string, unknown> {
  let last: { at: Micros; wanted: Micros; used: Micros } | undefined;
  const counters = ({ at, used } = { at: host.bootedAt, used: 0 }) => ({
    cpu_usage: { total_usage: toNanoseconds(used), usage_in_kernelmode: 0, usage_in_usermode: toNanoseconds(used) },
    system_cpu_usage: toNanoseconds((at - host.bootedAt) * host.cpus),
    online_cpus: host.cpus,
  });
  return () => {
    const { space, hostConfig } = container;
    const processes = [...(space?.processes.values() ?? [])];
    const devices = container.endpoints.has('host') ? [] : [...(space?.interfaces.values() ?? [])];
    const [before, at] = [last, clock.now];
    const wanted = space ? processorTimeOf(space, sum(devices.map(({ received }) => received.packets))) : 0;
    const cpus = container.status === 'paused' ? 0 : (hostConfig.NanoCpus ?? 0) / 1e9 || host.cpus;
    const used = before ? before.used + Math.max(0, Math.min(wanted - before.wanted, (at - before.at) * cpus)) : wanted;
    last = { at, wanted, used: Math.round(used) };
    const limit = hostConfig.Memory || host.memory;
    return {
      name: `/${container.name}`,
      id: container.id,
      read: rfc3339(at),
      pids_stats: space ? { current: processes.length } : {},
      cpu_stats: counters(last),
      precpu_stats: counters(before),
      memory_stats: space ? { usage: Math.min(limit, sum(processes.map(memoryOf))), limit, stats: {} } : {},
      networks: Object.fromEntries(
        devices.map(({ name, received, sent }) => [
          name,
          {
            rx_bytes: frameBytes(received),
            rx_packets: received.packets,
            tx_bytes: frameBytes(sent),
            tx_packets: sent.packets,
          },
        ]),
      ),
      blkio_stats: { io_service_bytes_recursive: null },
    };
  };
}

/**
 * GET /containers/{id}/stats: one sample per second. Without streaming it answers with the second sample, because CPU
 * use is measured between two samples.
 */
export function* stats(daemon: Daemon, container: Container, { query }: Call): Co<Answer> {
  const sample = sampler(daemon, container);
  const once = query.get('stream') !== undefined && !flag(query, 'stream');
  if (once) {
    if (container.running && !flag(query, 'one-shot')) {
      sample();
      yield* sleep(daemon.clock, second);
    }
    return { body: sample() };
  }
  const out = new Channel<unknown>(1);
  function* forward(): Co<void> {
    for (;;) {
      yield* out.send(sample());
      yield* sleep(daemon.clock, second);
    }
  }
  const routine = run(daemon.clock, forward(), () => out.close());
  out.onCancel(() => routine.kill());
  return { stream: out };
}
