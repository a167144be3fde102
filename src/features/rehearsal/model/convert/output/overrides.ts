import { stringify } from 'yaml';
import { append, mapAt, type Fields, type Plan } from '../plan.ts';
import { networkName } from '../rules/networks.ts';
import { escaped } from '../templates.ts';

/* Override files, for what runs under Compose after the move. */

/** outside.yml, with which the services that stay with Compose join the stack's networks. */
export function outsideFile(plan: Plan): string {
  const keys = Object.keys(plan.sections.networks).filter((key) => Object.hasOwn(plan.read.project.networks, key));
  const entries = keys.map(
    (key) =>
      `  ${stringify(key).trim()}: !override\n    name: ${stringify(networkName(plan, key)).trim()}\n    external: true\n`,
  );
  return `networks:${entries.length > 0 ? '\n' : ' {}\n'}${entries.join('')}`;
}

/**
 * kept.yml, without which a new container would get an empty volume where the project names none, or a newer image.
 * Undefined if the project needs none.
 */
export function keptFile({ work }: Plan): string | undefined {
  const content: Fields = {};
  for (const { service, key, text } of work.versions.values()) mapAt(content, 'services', service)[key] = text;
  for (const store of work.stores.values()) {
    if (store.kind !== 'unnamed') continue;
    append(mapAt(content, 'services', store.service), 'volumes', `${store.key}:${escaped(store.target)}`);
    mapAt(content, 'volumes')[store.key] = { name: store.name };
  }
  if (Object.keys(content).length === 0) return undefined;
  return `# Gives Compose the volumes and the versions that the move has kept.\n${stringify(content)}`;
}
