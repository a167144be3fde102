import { parseDockerfile } from '../../emulator/engine/images/build/dockerfile.ts';
import { globalsOf } from '../../emulator/engine/images/build/plan.ts';
import { BuildProblem } from '../../emulator/engine/images/build/problem.ts';
import { stagesFor } from '../../emulator/engine/images/build/stages.ts';
import { catalogue } from '../../emulator/images/hub/facts.ts';
import { repositoryOf } from './workloads.ts';

/** The folders that a public image declares with VOLUME, as far as the emulator knows it. */
export const volumesOf = (image: string): readonly string[] => catalogue.get(repositoryOf(image))?.volumes ?? [];

/** The image that a build starts from, and the folders that its stages declare with VOLUME; undefined for a broken file. */
export function baseOf(
  dockerfile: string,
  target: string | undefined,
  args: Readonly<Record<string, string>>,
): { image: string; volumes: string[] } | undefined {
  try {
    const file = parseDockerfile(dockerfile);
    const found = { image: '', volumes: [] as string[] };
    for (let node = stagesFor(file, target ?? '', globalsOf(file, args)).nodes.at(-1); node; node = node.below) {
      found.image = node.base;
      for (const { name, text } of node.stage.steps)
        if (name === 'VOLUME') found.volumes.push(...(text.match(/(?<![^\s"])\/[^\s",$]+(?![^\s"])/g) ?? []));
    }
    return found;
  } catch (error) {
    if (error instanceof BuildProblem) return undefined;
    throw error;
  }
}
