import { NetError, type HttpResponse, type Process, type Program } from '../../host/index.ts';
import { second, type Co } from '../../sim/index.ts';
import { untilSignal } from '../shared/daemon.ts';
import { metric } from './exposition.ts';
import { CommandLine, FlagError, type FlagTable } from './flags.ts';
import { Log } from './log.ts';
import type { Labels } from './promql/values.ts';

/* The exporter of a machine's metrics: those that dashboards and alerts use most. */

const flags: FlagTable = {
  emulated: 'log.format= log.level= path.rootfs= web.listen-address=... web.telemetry-path=',
  notEmulated: `collector.* path.procfs= path.sysfs= path.udev.data= runtime.gomaxprocs= web.config= web.config.file=
    web.disable-exporter-metrics web.max-requests= web.systemd-socket`,
};

type Rows = (readonly [labels: Labels, value: number])[];

/** Each processor is idle, apart from a little that the system takes. */
const modes: Readonly<Record<string, number>> = {
  idle: 0.97,
  iowait: 0.001,
  irq: 0,
  nice: 0,
  softirq: 0.002,
  steal: 0,
  system: 0.009,
  user: 0.018,
};

/**
 * The disks. `root`: where the host's own files are mounted, which the exporter's paths then leave out. Without it, only the
 * few files are seen that the engine puts into each container.
 */
function disks({ space }: Process, root: string): Labels[] {
  return space.files.mounts
    .filter(({ type }) => type === 'ext4')
    .map(({ target, source, type }) => ({
      device: source,
      fstype: type,
      mountpoint: (root !== '/' && target.startsWith(root) ? target.slice(root.length) : target) || '/',
    }))
    .filter(({ mountpoint }) => !/^\/(dev|proc|sys|var\/lib\/docker\/.+)(\/|$)/.test(mountpoint));
}

function metricsOf(self: Process, version: string, root: string): string {
  const { host, space, clock } = self;
  const { storage, diskFull, memory } = host;
  const up = (clock.now - host.bootedAt) / second;
  const free = diskFull ? 0 : storage.size - storage.used;
  const every = (value: number): Rows => disks(self, root).map((labels) => [labels, value] as const);
  const gauges: readonly (readonly [name: string, help: string, rows: Rows])[] = [
    ['node_boot_time_seconds', 'Node boot time, in unixtime.', [[{}, host.bootedAt / second]]],
    ['node_exporter_build_info', "A metric with a constant '1' value labeled by version.", [[{ version }, 1]]],
    ['node_filesystem_avail_bytes', 'Filesystem space available to non-root users in bytes.', every(free)],
    ['node_filesystem_free_bytes', 'Filesystem free space in bytes.', every(free)],
    ['node_filesystem_size_bytes', 'Filesystem size in bytes.', every(storage.size)],
    ['node_load1', '1m load average.', [[{}, 0]]],
    ['node_load5', '5m load average.', [[{}, 0]]],
    ['node_load15', '15m load average.', [[{}, 0]]],
    [
      'node_memory_MemAvailable_bytes',
      'Memory information field MemAvailable_bytes.',
      [[{}, Math.floor(memory * 0.82)]],
    ],
    ['node_memory_MemFree_bytes', 'Memory information field MemFree_bytes.', [[{}, Math.floor(memory * 0.6)]]],
    ['node_memory_MemTotal_bytes', 'Memory information field MemTotal_bytes.', [[{}, memory]]],
    ['node_time_seconds', 'System time in seconds since epoch (1970).', [[{}, clock.now / second]]],
    [
      'node_uname_info',
      'Labeled system information as provided by the uname system call.',
      [[{ machine: 'x86_64', nodename: space.hostname, release: host.kernelRelease, sysname: 'Linux' }, 1]],
    ],
  ];
  const cpus = Array.from({ length: host.cpus }, (_, cpu) =>
    Object.entries(modes).map(
      ([mode, share]) => [{ cpu: String(cpu), mode }, Math.round(up * share * 100) / 100] as const,
    ),
  ).flat();
  return (
    metric('node_cpu_seconds_total', 'counter', 'Seconds the CPUs spent in each mode.', cpus) +
    gauges.map(([name, help, rows]) => metric(name, 'gauge', help, rows)).join('')
  );
}

const landingPage = (path: string): string =>
  `<!DOCTYPE html>\n<html lang="en">\n<head><title>Node Exporter</title></head>\n<body><h1>Node Exporter</h1><p><a href="${path}">Metrics</a></p></body>\n</html>\n`;

/** @throws FlagError */
function* serve(self: Process, version: string): Co<number> {
  const line = new CommandLine(flags, self.argv.slice(1));
  if (line.operands[0] !== undefined) throw new FlagError(`unexpected ${line.operands[0]}`);
  const [ports, log] = [line.ports(9100), new Log(self, line.logLevel())];
  const root = (line.value('path.rootfs') ?? '/').replace(/(.)\/$/, '$1');
  const path = line.value('web.telemetry-path') ?? '/metrics';
  const answer = function* ({ target }: { readonly target: string }): Co<HttpResponse> {
    return target.replace(/\?.*/, '') === path
      ? { status: 200, headers: { 'content-type': 'text/plain; version=0.0.4' }, body: metricsOf(self, version, root) }
      : { status: 200, headers: { 'content-type': 'text/html; charset=utf-8' }, body: landingPage(path) };
  };
  yield* log.write('INFO', 'Starting node_exporter', { version: `(version=${version}, branch=HEAD)` });
  yield* log.notify(line.notices);
  for (const port of ports) {
    try {
      self.serve(port, answer);
    } catch (error) {
      if (!(error instanceof NetError)) throw error;
      yield* log.write('ERROR', `listen tcp :${port}: bind: ${error.fault}`);
      return 1;
    }
    yield* log.write('INFO', 'Listening on', { address: `[::]:${port}` });
  }
  yield* untilSignal(self);
  return 0;
}

/** The `node_exporter` program of a version. */
export const nodeExporter = (version: string): Program =>
  function* (self) {
    if (self.argv.includes('--version')) {
      yield* self.print(`node_exporter, version ${version} (branch: HEAD, revision: 0000000)\n`);
      return 0;
    }
    try {
      return yield* serve(self, version);
    } catch (error) {
      if (!(error instanceof FlagError)) throw error;
      yield* self.printError(`node_exporter: error: ${error.message}, try --help\n`);
      return 1;
    }
  };
