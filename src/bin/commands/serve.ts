import { ownProblem, type OwnRegistries } from '../../lab/index.ts';
import { createLab } from '../../library/index.ts';
import { internalsOf } from '../../library/lab.ts';
import { serveLab } from '../../library/serve/index.ts';
import { endWhenTold } from '../../cli/shutdown.ts';
import { cannotListen, fail, readOptions, wholeOf } from '../../cli/options.ts';
import { ProgressLine } from '../../cli/progress-line.ts';
import { readJson } from '../../cli/read-text.ts';
import { engineOf } from '../shared/engine-option.ts';
import { printDifferences, readTwin } from '../shared/read-twin.ts';

const usage = `usage: swarmbox serve [OPTIONS]
  Exposes a lab's engines on real sockets, so you can use the real docker client, SDKs and dashboards. Ports that
  containers and services publish are opened on this machine too (HTTP only).
  --nodes N        number of hosts in the swarm; the first is a manager (default: 3)
  --managers N     number of managers among them (default: 1)
  --no-swarm       start with hosts that haven't joined a swarm
  --engine N       the version of Docker on the hosts, 28 or 29 (default: 28)
  --swarm FILE     import the swarm described in FILE (docs/guides/twin.md)
  --show-values    keep its variables, arguments, labels and configs, and so its passwords
  --port P         the first host listens on 127.0.0.1:P, the next on P+1, and so on (default: 23750)
  --address A      address to listen on; must be loopback unless you add --unsafe
  --sockets DIR    listen on Unix sockets (DIR/<host>.sock) instead of ports
  --no-publish     don't open published ports on this machine
  --rate R         virtual seconds per real second, from 0 to 1000 (default: 1)
  --images FILE    a JSON file that describes your own images and private registries (docs/guides/library.md)
  --seed TEXT      random seed; a different one gives different IDs and timings`;

const { values } = readOptions(usage, {
  options: {
    nodes: { type: 'string', default: '3' },
    managers: { type: 'string', default: '1' },
    'no-swarm': { type: 'boolean', default: false },
    engine: { type: 'string', default: '28' },
    swarm: { type: 'string' },
    'show-values': { type: 'boolean', default: false },
    port: { type: 'string', default: '23750' },
    address: { type: 'string', default: '127.0.0.1' },
    unsafe: { type: 'boolean', default: false },
    sockets: { type: 'string' },
    'no-publish': { type: 'boolean', default: false },
    rate: { type: 'string', default: '1' },
    images: { type: 'string' },
    seed: { type: 'string', default: 'serve' },
  },
});

const nodes = wholeOf('nodes', values.nodes, 1, 100);
const managers = wholeOf('managers', values.managers, 1, Math.min(7, nodes));
const port = wholeOf('port', values.port, 1, 65_536 - nodes);
const rate = values.rate.trim() === '' ? NaN : Number(values.rate);
if (!(rate >= 0 && rate <= 1000)) fail(`--rate must be between 0 and 1000, not ${JSON.stringify(values.rate)}`);
if (!/^(127\.|localhost$|::1$)/.test(values.address) && !values.unsafe)
  fail(
    `${values.address} is not a loopback address, so anyone who can reach it would control this lab. Add --unsafe to use it anyway.`,
  );

const { address, sockets, seed } = values;
const own = values.images === undefined ? {} : (readJson(values.images) as OwnRegistries);
const problem = ownProblem(own);
if (problem !== undefined) fail(`${values.images ?? ''}: ${problem}`);
const hosts =
  values.swarm === undefined
    ? { nodes, managers, swarm: !values['no-swarm'] }
    : { twin: readTwin(values.swarm), showValues: values['show-values'] };
const progress = new ProgressLine();
progress.show('Starting the lab');
const lab = createLab({ ...hosts, engine: engineOf(values.engine), seed, start: 'now', ...own });
await lab.advance(0); // An imported swarm starts first.
progress.clear();
printDifferences(internalsOf(lab).lab());
const served = await serveLab(
  internalsOf(lab),
  { port, address, ...(sockets === undefined ? {} : { sockets }), rate, publish: !values['no-publish'] },
  { onPublished: (number, url) => process.stdout.write(`port ${number} is at ${url}\n`) },
).catch((error: unknown) => cannotListen(error as NodeJS.ErrnoException, sockets ?? `${address}:${port}`));
endWhenTold(served.close);
for (const [host, name] of Object.entries(served.dockerHosts)) process.stdout.write(`${host}  DOCKER_HOST=${name}\n`);
