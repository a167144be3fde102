import { cpSync, existsSync, readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fail, readOptions } from '../../../../src/cli/options.ts';
import { kitFolder } from '../demo-images.ts';
import { recorderFolders } from '../folders.ts';
import { prepareImages } from '../image-set.ts';
import { hasIpvs } from '../record.ts';
import { engineProblem, machineProblem } from '../requirements.ts';
import { pluginFolder } from '../real-images/programs.ts';
import { Interrupted, withRun, type Run } from '../run.ts';
import { runInSandbox } from '../sandbox.ts';
import { parseScenario, type Scenario } from '../scenario.ts';
import type { RecordedStep } from '../transcript.ts';
import { writeDownload } from './download.ts';
import { allHosts, kitOnLaptop, laptop } from './hosts.ts';
import { dindStandIn, kitImages } from './images.ts';

const usage = `Usage: npm run kit -- --engine FOLDER [OPTIONS] [SCENARIO]

Runs the laptop kit on a real engine, inside one of the recorder's hosts, and prints each step of a scenario. Without a
scenario, it runs the kit's own checks. Needs root.

  --engine FOLDER  Docker's static binaries of version 29, for both the laptop and the kit's hosts
  --kit FOLDER     run this copy of the kit, such as an unzipped download (default: kit)
  --project NAME   solve this project in the emulator first, and put its download in the kit's folder
  --keep           afterwards, keep the laptop running until Ctrl-C, and print how to open a shell on it

Exits with 1 if a command or a wait fails, and with 2 after an error. See src/features/laptop-kit/README.md.`;

const { values, positionals } = readOptions(usage, {
  allowPositionals: true,
  options: {
    engine: { type: 'string' },
    kit: { type: 'string', default: kitFolder },
    project: { type: 'string' },
    keep: { type: 'boolean' },
  },
});
if (values.engine === undefined || positionals.length > 1) fail(usage);
const folders = { ...recorderFolders(), ownEngine: resolve(values.engine) };
const [file = join(import.meta.dirname, 'checks.scenario')] = positionals;

const hasFailed = ({ exit = 0, met = true }: RecordedStep): boolean => exit !== 0 || !met;

function print(step: RecordedStep): void {
  const { host, kind, cmd, path, seconds, action, target, took, stdout = '', stderr = '' } = step;
  const what = cmd ?? [kind, path, seconds, action, target].filter(Boolean).join(' ');
  const notes = [took && `${took} s`, hasFailed(step) && 'FAILED'].filter(Boolean).join(', ');
  console.log(`[${host}] ${what}${notes && `  (${notes})`}\n${stdout}${stderr}`.trimEnd());
}

/** The command that opens a shell on the laptop, through its first process. */
function shellCommand({ cgroups }: Run): string {
  const list = cgroups.map(({ path }) => join(path, `host-${laptop.host}/init.scope/cgroup.procs`)).find(existsSync);
  if (list === undefined) return 'none, because it runs in User-mode Linux';
  const init = parseInt(readFileSync(list, 'utf8'));
  return `nsenter --target ${init} --all env -i -C ${kitOnLaptop} HOME=/root PATH=/usr/sbin:/usr/bin TERM=$TERM bash`;
}

async function runKit(run: Run, scenario: Scenario): Promise<number> {
  const folder = join(run.folder, 'kit');
  cpSync(values.kit, folder, { recursive: true, dereference: true });
  if (values.project !== undefined) await writeDownload(values.project, folder);
  const images = await prepareImages(run, folders, kitImages(folders));
  const uml = scenario.mesh && !hasIpvs();
  console.log(`Starting a laptop${uml ? ' in User-mode Linux, because this kernel has no IPVS' : ''}`);
  const plugins = join(dirname(folders.engine), 'programs', pluginFolder);
  const kit = { folder, plugins, dind: dindStandIn };
  const last = scenario.steps.length - 1;
  if (values.keep) scenario.steps.push({ kind: 'sleep', seconds: 86_400, host: scenario.nodes[0]!.host, line: 0 });
  const onStep = (step: RecordedStep): void => {
    print(step);
    if (values.keep && step.i === last) console.log(`A shell on the laptop: ${shellCommand(run)}`);
  };
  const { transcript, error } = await runInSandbox(run, { ...folders, images, task: { scenario, kit }, uml, onStep });
  if (!transcript) throw new Error(error);
  const failures = transcript.steps.filter(hasFailed).length;
  console.log(`${failures} of ${transcript.steps.length} steps failed.`);
  return failures > 0 ? 1 : 0;
}

try {
  const scenario = parseScenario(readFileSync(file, 'utf8'), file, allHosts);
  const problem = machineProblem() ?? engineProblem(folders.engine, folders.ownEngine);
  if (problem !== undefined) throw new Error(problem);
  if (scenario.steps.length === 0) throw new Error(`${file} has no steps.`);
  if (!existsSync(join(values.kit, 'compose.yaml'))) throw new Error(`There is no compose.yaml in ${values.kit}.`);
  // Images and the hosts' disks must not depend on the caller's umask.
  process.umask(0o022);
  process.exitCode = await withRun(folders.runs, (run) => runKit(run, scenario));
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = error instanceof Interrupted ? 128 + constants.signals[error.signal] : 2;
}
