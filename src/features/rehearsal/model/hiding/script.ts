import type { Input, Script } from '../../../../lab/index.ts';
import { Placeholders } from '../../../../twin/placeholders.ts';
import { publicSwarm } from '../../../../twin/public-swarm.ts';
import { dataOf } from '../parse.ts';
import type { StackContent } from '../stack-content.ts';
import type { StackLab, Upload } from '../stack-lab.ts';
import type { ServiceChange } from '../types.ts';
import { folder } from '../supply/index.ts';
import { withoutRoutedPaths } from './routes.ts';
import { publicStackFile } from './stack-file.ts';

const contentIn = ({ printed }: Upload) => dataOf(printed) as StackContent;

/** Where containers see the files that a stack mounts or uses as configs, by their paths on the host. */
function targetsOf({ services = {}, configs = {} }: StackContent): Map<string | undefined, string | undefined> {
  return new Map(
    Object.values(services).flatMap(({ volumes = [], configs: used = [] }) => [
      ...volumes.map(({ source, target }) => [source, target] as const),
      ...used.map(({ source, target }) => [configs[source]?.file, target] as const),
    ]),
  );
}

/** Returns a function that gives the public content of each file that was written for an upload. */
function publicFiles(upload: Upload, changed: readonly string[], placeholders: Placeholders) {
  const stackFile = publicStackFile(upload, changed);
  const content = contentIn(upload);
  const targets = targetsOf(content);
  const invented = upload.supplied.flatMap(({ kind, name }) => (kind === 'file' ? name : []));
  return (path: string, text: string): string => {
    const index = upload.stack.files.findIndex(({ name }) => path === `${folder}/${name}`);
    // The first file is the result of merging all of them.
    if (index >= 0) return index === 0 ? stackFile : `version: "${content.version ?? '3'}"\n`;
    if (invented.some((each) => path === each || path.startsWith(`${each}/`))) return text;
    return placeholders.file(text, targets.get(path) ?? path);
  };
}

/**
 * The script of a trial without free-form values. These enter a lab in three ways: in the imported swarm, in files, and as
 * variables of the deploying shell. The lines lose their digests, because the replay no longer reaches the identical state.
 *
 * @param changes what the last deployment changed
 */
export function publicScript(stackLab: StackLab, changes: readonly ServiceChange[]): Script {
  const { header, lines } = stackLab.lab.script();
  const placeholders = new Placeholders();
  const placement = stackLab.uploads
    .flatMap((upload) => Object.values(contentIn(upload).services ?? {}))
    .flatMap(({ deploy: { placement: { constraints = [], preferences = [] } = {} } = {} }) => [
      ...constraints,
      ...preferences.map(({ spread = '' }) => spread),
    ]);
  const twin = header.twin && withoutRoutedPaths(publicSwarm(header.twin, { placeholders, placement }));
  const changed = changes
    .filter(({ fields }) => fields.some(({ hidden, restarts }) => hidden && restarts))
    .map(({ service }) => service);
  const uploads = stackLab.uploads.map((upload) => ({
    firstLine: upload.firstLine,
    contentOf: publicFiles(upload, upload === stackLab.uploads.at(-1) ? changed : [], placeholders),
  }));
  const publicInput = (input: Input, line: number): Input => {
    if (input.type === 'exec') return { ...input, command: stackLab.withoutVariables(input.command) };
    if (input.type !== 'file.write') return input;
    const upload = uploads.findLast(({ firstLine }) => firstLine <= line);
    return { ...input, content: upload?.contentOf(input.path, input.content) ?? '' };
  };
  return {
    header: twin ? { ...header, twin } : header,
    lines: lines.map(({ at, seq, input }, i) => ({ at, seq, input: publicInput(input, i) })),
  };
}
