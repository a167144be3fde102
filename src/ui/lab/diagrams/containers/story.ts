import type { ContainersDetails } from '../../../../lab/details/containers.ts';
import { fill } from '../../../words/index.ts';
import type { containersDiagramWords } from '../../../words/sections/containers-diagram.ts';
import { listOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import { isUp } from '../../map/model/workloads.ts';
import type { Scene } from '../diagram.ts';
import { ownCommands } from '../own-command.ts';

type Words = (typeof containersDiagramWords)['en'];

/** What sets the containers in focus apart from their image, or the log that the learner has just read. */
export function aboutContainers(host: string, scene: Scene, details: ContainersDetails, w: Words): string | undefined {
  const here = Object.values(scene.view.containers).filter((each) => each.host === host);
  const asked = ownCommands(scene, 'logs')[0]?.operands[0];
  const ended = here.find(({ name, state }) => name === asked && state === 'exited');
  if (ended) return fill(w.logKept, { name: code(ended.name) });
  const [first, second] = here
    .filter((each) => isUp(each) && scene.focus.includes(each.name) && each.id in details.containers)
    .map(({ id, name, image }) => ({ ...details.containers[id]!, name: code(name), image: code(image) }));
  if (!first) return undefined;
  const { name, image, variables, files } = first;
  if (second) return second.imageId === first.imageId ? fill(w.twins, { name, other: second.name, image }) : undefined;
  if (variables.length > 0) return fill(w.configured, { name, image, names: listOf(variables.map(code), 2) });
  return fill(files.count > 0 ? w.changed : w.started, { name, image });
}
