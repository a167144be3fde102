import { familiar, parseReference } from '../../../emulator/engine/images/reference.ts';
import type { Task } from '../../../emulator/swarm/objects.ts';
import type { Cause } from '../cause.ts';
import { byInput } from './inputs.ts';
import type { Past } from '../past.ts';
import { withoutDigest } from './settings.ts';

/** The one spelling under which an image's name is recorded. */
export function withTag(image = ''): string {
  const reference = parseReference(withoutDigest(image));
  return reference ? familiar({ ...reference, tag: reference.tag ?? 'latest' }) : image;
}

/** Why a task doesn't run the latest build of its image; empty if it does. */
export function whyOlderBuild(past: Past, task: Task): Cause[] {
  const given = task.spec.ContainerSpec?.Image ?? '';
  const image = withTag(given);
  const container = past.last('container', task.id);
  if (!container) return [];
  const facts = { task: past.nameOf(task), service: task.serviceName, host: container.host, image };
  const kept = (cause: Cause): Cause[] => [
    past.event(given.includes('@') ? 'image.pinned' : 'image.kept', facts, [cause], { quote: given, taskId: task.id }),
  ];
  const resolved = past.lastChange('service', task.serviceId, ({ spec }) => spec.TaskTemplate.ContainerSpec?.Image)!;
  const definition = past.inputs('image.define').findLast(({ line }) => `${image}:`.startsWith(`${line.input.image}:`));
  if (definition && definition.order > (given.includes('@') ? resolved : container).order)
    return kept(byInput(past, definition, 'input.image', { image }));
  const build = past.last('tagged', image);
  if (!build || build.imageId === container.imageId) return [];
  const push = past.last('pushed', image);
  return kept(
    push && push.order > build.order
      ? byInput(past, push, 'input.image', { image })
      : byInput(past, build, 'image.unpushed', { image, host: build.host }),
  );
}
