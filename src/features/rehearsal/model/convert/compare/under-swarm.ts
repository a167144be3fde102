import { isMap, isScalar, parseDocument, type Document } from 'yaml';
import { standInImage, StandInServers } from '../../../../../lab/stand-ins/servers.ts';
import { shellWord } from '../../../../../shell/shell-word.ts';
import { pinOf } from '../plan.ts';
import type { Conversion } from '../types.ts';
import { isStarted, madeUp } from './under-compose.ts';
import type { ComposeProject } from '../../../../../lab/rules/compose-project.ts';

/* The stack as it would run, in the worst case: whatever isn't pinned to the old server lands on the other one. */

export const stackFolder = '/stack';

function keysOf(document: Document, section: string): unknown[] {
  const map = document.get(section);
  return isMap(map) ? map.items.map(({ key }) => (isScalar(key) ? key.value : key)) : [];
}

/** The stack file without what needs the owner's images, nodes and plugins. The rest keeps its notation. */
function reduced(text: string, { name, services }: Conversion, project: ComposeProject): string {
  const document = parseDocument(text, { version: '1.1' });
  // Docker says what's wrong with it.
  if (document.errors.length > 0 || !isMap(document.contents)) return text;
  const remove = (...path: unknown[]): boolean => document.hasIn(path) && document.deleteIn(path);
  const replace = (path: unknown[], value: unknown): void => {
    if (document.hasIn(path)) document.setIn(path, value);
  };
  remove('open-decisions');
  for (const [before, service] of Object.entries(services)) {
    const at = ['services', service];
    if (!isMap(document.getIn(at))) continue;
    const isPinned = String(document.getIn([...at, 'deploy', 'placement', 'constraints'])).includes(pinOf(name));
    const constraints = [isPinned ? pinOf(name) : `node.hostname == ${StandInServers.other}`];
    document.setIn([...at, 'image'], standInImage);
    document.setIn([...at, 'deploy', 'placement'], { constraints });
    if (isStarted(project.services[before] ?? {})) replace([...at, 'deploy', 'replicas'], 1);
    if (document.hasIn([...at, 'healthcheck', 'test'])) document.setIn([...at, 'healthcheck', 'interval'], '1s');
    replace([...at, 'healthcheck', 'start_interval'], '1s');
    remove(...at, 'logging');
    remove(...at, 'deploy', 'update_config', 'delay');
    remove(...at, 'deploy', 'resources', 'reservations');
  }
  for (const volume of keysOf(document, 'volumes'))
    for (const key of ['driver', 'driver_opts']) remove('volumes', volume, key);
  return document.toString({ lineWidth: 0, directives: false });
}

/** Writes the result to the old server, and returns the commands that deploy it from its folder. */
export function writeStack(
  servers: StandInServers,
  conversion: Conversion,
  stack: string,
  project: ComposeProject,
): string[] {
  for (const { path, content } of conversion.files)
    servers.write(`${stackFolder}/${path}`, path === 'stack.yml' ? reduced(stack, conversion, project) : content);
  const externals = (['secret', 'config'] as const).flatMap((kind) =>
    Object.values(project[`${kind}s`]).flatMap(({ name, external }) =>
      external ? `docker ${kind} create ${shellWord(name)} ${madeUp.path}` : [],
    ),
  );
  return [...externals, ...conversion.setup, `docker stack deploy --detach=true -c stack.yml ${conversion.name}`];
}
