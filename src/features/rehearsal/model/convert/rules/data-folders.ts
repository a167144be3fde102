import { absolute, type Service } from '../../../../../lab/rules/compose-project.ts';
import { baseOf, volumesOf } from '../../../../../lab/rules/image-volumes.ts';
import { dataFolderOf, isOfficialDatabase, mayHoldData } from '../../../../../lab/rules/workloads.ts';
import { textIn } from '../folder.ts';
import type { Plan } from '../plan.ts';

/* Where an image keeps data. Compose carries such a folder over to a new container even without a volume, and Swarm doesn't. */

/** A service as if it ran the image that its Dockerfile starts from, and the folders that this file declares. */
export function unbuilt({ folder }: Plan, spec: Service): { spec: Service; volumes: readonly string[] } {
  const { build } = spec;
  if (!build) return { spec, volumes: [] };
  const path = absolute(build.context, build.dockerfile ?? 'Dockerfile');
  const text = build.dockerfile_inline ?? (folder.entry(path)?.kind === 'file' ? textIn(folder.read(path)) : '');
  const { image = '', volumes = [] } = baseOf(text ?? '', build.target, build.args ?? {}) ?? {};
  return { spec: { ...spec, image }, volumes };
}

const disposable =
  /^\/(tmp|run|var\/lib\/docker)\b|\/(cache|temp|secrets|configdb|\.gradle|\.groovy)(\/|$)|^\/mnt\/shared/;

export function dataFoldersOf(plan: Plan, given: Service): string[] {
  const { spec, volumes } = unbuilt(plan, given);
  const { image = '', scale, deploy } = spec;
  const database = dataFolderOf(spec);
  if (database) return [database];
  // Replicas each have their own copy, so it can't be the only one.
  const isSingle = (scale ?? deploy?.replicas ?? 1) === 1 && !deploy?.mode?.match(/global|job/);
  const runsItsServer = !isOfficialDatabase(image) && !spec.entrypoint;
  const declared = isSingle ? [...volumes, ...(runsItsServer ? volumesOf(image) : [])] : [];
  return [...new Set(declared.map((path) => path.replace(/\/$/, '')))].filter(
    (path) => mayHoldData('', path) && !disposable.test(path),
  );
}
