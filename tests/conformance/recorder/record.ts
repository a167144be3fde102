import { existsSync } from 'node:fs';
import { demoImages } from './demo-images.ts';
import type { Folders } from './folders.ts';
import { prepareImages } from './image-set.ts';
import type { Image } from './image.ts';
import { realImages } from './real-images/index.ts';
import { pluginFolder, Programs } from './real-images/programs.ts';
import { withRun } from './run.ts';
import { runInSandbox } from './sandbox.ts';
import type { Scenario } from './scenario.ts';
import { standIns } from './stand-ins.ts';
import type { RecordedTranscript } from './transcript.ts';

/**
 * Runs a scenario on fresh hosts with a real engine, and removes the hosts again.
 * @param ownImages replace the set that the scenario names
 */
export function record(
  scenario: Scenario,
  folders: Folders,
  ownImages?: readonly Image[],
): Promise<RecordedTranscript> {
  return withRun(folders.runs, async (run) => {
    const images = await prepareImages(
      run,
      folders,
      ownImages ?? (scenario.images === 'real' ? [...realImages(), ...demoImages()] : standIns),
    );
    const uml = scenario.mesh && !hasIpvs();
    console.log(`Recording ${scenario.name}${uml ? ' in User-mode Linux, because this kernel has no IPVS' : ''}`);
    // `docker info` and `docker --help` list the plugins, so other scenarios go without.
    const compose = usesCompose(scenario) ? new Programs().pathOf(`${pluginFolder}/docker-compose`) : undefined;
    const { transcript, error } = await runInSandbox(run, { ...folders, images, task: { scenario }, uml, compose });
    if (!transcript) throw new Error(error);
    return transcript;
  });
}

const usesCompose = ({ steps }: Scenario): boolean =>
  steps.some((step) => 'cmd' in step && /\bdocker compose\b/.test(step.cmd));

/** Virtual IPs and the routing mesh are built on the kernel's load balancer, IPVS. */
export const hasIpvs = (): boolean => existsSync('/proc/net/ip_vs');
