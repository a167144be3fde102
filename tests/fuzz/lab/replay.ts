import * as fc from 'fast-check';
import { advanceTo, createLab, headerOf, type FromLab, type Input, type Lab } from '../../../src/lab/index.ts';
import { millisecond, second } from '../../../src/emulator/sim/index.ts';

const hosts = ['manager', 'worker1', 'worker2'];
const topology = { hosts: hosts.map((name, i) => ({ name, address: `192.168.99.${String(101 + i)}` })), swarm: hosts };

const lines = [
  'docker node ls',
  'docker service create --name web --replicas 3 -p 8080:80 nginx:1.26',
  'docker service create --name agent --mode global --detach redis:7',
  'docker service ls',
  'docker service ps web',
  'docker service scale web=5',
  'docker service update --image nginx:1.27 web',
  'docker service update --force --update-delay 1s --update-parallelism 2 --detach web',
  'docker service rollback web',
  'docker service rm web',
  'docker node update --availability drain worker1',
  'docker node update --availability active worker1',
  'docker ps -a',
  'docker network create -d overlay net',
  'docker service inspect --pretty web',
  'curl -s localhost:8080 | head -3',
  'ps; sleep 2',
];

const hostName = fc.constantFrom(...hosts);
const action: fc.Arbitrary<Input> = fc.oneof(
  {
    weight: 8,
    arbitrary: fc
      .tuple(hostName, fc.constantFrom(...lines))
      .map(([host, line]): Input => ({ type: 'terminal.input', terminal: host, data: `${line}\r` })),
  },
  fc
    .constantFrom('\u0003', '\t', '\u001b[A\r')
    .map((data): Input => ({ type: 'terminal.input', terminal: 'manager', data })),
  fc.tuple(hostName, fc.boolean()).map(([host, on]): Input => ({ type: 'power', host, on })),
  fc.tuple(hostName, fc.boolean()).map(([host, running]): Input => ({ type: 'engine', host, running })),
  fc.boolean().map((cut): Input => ({ type: 'link', between: ['manager', 'worker2'], cut })),
);

/** Inputs for a lab, each with the milliseconds since the one before. */
export interface LabScript {
  readonly seed: string;
  readonly operations: readonly { readonly input: Input; readonly after: number }[];
}

export const labScript: fc.Arbitrary<LabScript> = fc.record({
  seed: fc.nat(1_000_000).map(String),
  operations: fc.array(fc.record({ input: action, after: fc.integer({ min: 0, max: 15_000 }) }), {
    maxLength: 25,
    size: 'max',
  }),
});

/** A lab, and everything that its terminals print. */
function createRecordedLab(seed: string): { lab: Lab; printed: string[] } {
  const lab = createLab(headerOf(topology, seed));
  const printed: string[] = [];
  const screens = new Map<string, string>();
  lab.output.subscribe((message: FromLab) => {
    if (message.type === 'failed' || message.type === 'diverged') throw new Error(JSON.stringify(message));
    if (message.type !== 'terminal.output') return;
    const text = (screens.get(message.terminal) ?? '') + message.data;
    screens.set(message.terminal, text);
    printed.push(`${message.terminal}: ${message.data}`);
  });
  return { lab, printed };
}

/** Performs the inputs, then replays the lab's script in small time slices. Output, views and script must be the same. */
export async function checkReplay({ seed, operations }: LabScript): Promise<void> {
  const live = createRecordedLab(seed);
  for (const host of hosts) live.lab.input({ type: 'terminal.open', terminal: host, host, cols: 120, rows: 40 });
  for (const { input, after } of operations) {
    await advanceTo(live.lab, live.lab.now + after * millisecond);
    live.lab.input(input);
  }
  const end = live.lab.now + 60 * second;
  await advanceTo(live.lab, end);

  const again = createRecordedLab(seed);
  again.lab.replay(live.lab.script().lines);
  for (let i = 1; again.lab.now < end; i++) {
    let steps = 0;
    const slice = 1 + ((i * 7919) % 400);
    await advanceTo(again.lab, Math.min(end, again.lab.now + (i % 5) * second), () => ++steps > slice);
  }
  const [first, other] = [live, again].map(({ lab, printed }) => ({
    text: printed.join(''),
    digest: lab.digest(),
    lines: lab.script().lines,
  }));
  if (JSON.stringify(first) !== JSON.stringify(other)) {
    const at = live.printed.findIndex((text, i) => text !== again.printed[i]);
    throw new Error(
      `the replay differs: ${live.printed[at] ?? 'in its views'} became ${again.printed[at] ?? 'nothing'}`,
    );
  }
}
