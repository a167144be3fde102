import type { OwnRegistries } from '../../lab/index.ts';
import { hostNames, type CourseLab } from '../../lessons/model/course-lab.ts';
import type { Folder } from '../files/folder.ts';
import type { Mistakes } from '../mistakes.ts';
import type { YamlFile } from '../files/yaml-file.ts';
import { HostFiles } from './host-files.ts';
import { readTopology } from '../../lessons/notation/hosts.ts';
import type { ClusterEntry } from './schemas.ts';

/**
 * What `course.yaml` and the `files/` beside it set for all labs; undefined if they set nothing.
 * @param folder the course's folder, if `course.yaml` asks for its `files/`
 */
export function readCourseLab(
  yaml: YamlFile,
  entry: ClusterEntry,
  folder: Folder | undefined,
  mistakes: Mistakes,
): CourseLab | undefined {
  const start = readTopology(yaml, entry);
  const own = readRegistries(yaml);
  const files = folder ? new HostFiles(folder, mistakes).rest(hostNames(start)) : [];
  const isStartingPoint = (entry.hosts ?? entry.swarm ?? own ?? files[0]) !== undefined;
  return isStartingPoint || start.engine ? { start, ...(own && { own }), files, isStartingPoint } : undefined;
}

/**
 * The images and logins of a file that fits its schema, added to the course's. They're taken as written rather than
 * from the schema, which reorders fields: a saved lab only continues under the very same header.
 */
export function readRegistries(yaml: YamlFile, inherited: OwnRegistries = {}): OwnRegistries | undefined {
  const own = yaml.value as OwnRegistries;
  const images = (own.images ?? inherited.images) && { ...inherited.images, ...own.images };
  const logins = (own.logins ?? inherited.logins) && { ...inherited.logins, ...own.logins };
  return (images ?? logins) && { ...(images && { images }), ...(logins && { logins }) };
}
