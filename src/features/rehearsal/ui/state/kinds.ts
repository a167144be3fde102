import { defaultCompose, emptyDraft, normalized, type Draft } from './draft.ts';

/* Tells a Compose project from a stack file, and makes a draft of either. */

/** The names under which Compose finds a project by itself. */
const usualName = /^(docker-)?compose\.ya?ml$/;
const isYaml = (path: string): boolean => /\.ya?ml$/i.test(path);

/** Whether a file has keys that only Compose acts on, and none that only make sense on a swarm. */
export const seemsCompose = (text: string): boolean =>
  /^(include|name):|^ +(build|depends_on|profiles|extends|container_name|restart|network_mode):/m.test(text) &&
  !/^ +(placement|update_config|restart_policy):|^ +driver: *["']?overlay/m.test(text);

export const pathsOf = ({ texts, folder }: Pick<Draft, 'texts' | 'folder'>): string[] => [
  ...new Set([...Object.keys(texts), ...Object.keys(folder?.opened ?? {})]),
];

const depthOf = (path: string): number => path.split('/').length;

/** The files that may be Compose files, the likeliest first. */
export function composeCandidates(draft: Draft): string[] {
  const rank = (path: string): number => 2 * depthOf(path) + (usualName.test(path.replace(/.*\//, '')) ? 0 : 1);
  return pathsOf(draft)
    .filter(
      (path) =>
        isYaml(path) &&
        !path.startsWith('.github/') &&
        (/compose[^/]*$/i.test(path) || Object.hasOwn(draft.texts, path)),
    )
    .sort((a, b) => rank(a) - rank(b) || a.localeCompare(b));
}

/** The stack file among some files that have no Compose file beside it. */
export function stackFileIn(paths: readonly string[]): string | undefined {
  const top = paths.filter((path) => depthOf(path) === 1 && isYaml(path));
  if (top.some((path) => usualName.test(path))) return undefined;
  return top.find((path) => /stack|swarm/i.test(path));
}

/** A draft's files as a project to convert. Compose is only told a file if it wouldn't find one. */
export function asProject(draft: Draft): Draft {
  const candidates = composeCandidates(draft);
  const [first = pathsOf(draft).find((path) => depthOf(path) === 1 && isYaml(path))] = candidates;
  const files = first === undefined || usualName.test(first) ? [] : [first];
  const compose = { ...defaultCompose, directory: draft.folder?.name ?? defaultCompose.directory, files };
  return { ...draft, fileName: emptyDraft.fileName, stack: '', before: '', compose, conversion: undefined };
}

/** Turns a draft's stack file into the Compose file of a project. */
export function stackAsProject(draft: Draft): Draft {
  const path = draft.fileName === emptyDraft.fileName ? 'compose.yaml' : draft.fileName;
  const project = asProject({ ...draft, texts: { ...draft.texts, [path]: draft.stack } });
  return { ...project, compose: { ...project.compose!, files: usualName.test(path) ? [] : [path] } };
}

/** A draft that rehearses one of its files as it is. */
export function asStack(draft: Draft, fileName: string, text: string): Draft {
  const texts = Object.fromEntries(Object.entries(draft.texts).filter(([path]) => path !== fileName));
  return { ...draft, fileName, stack: normalized(text), texts, compose: undefined, conversion: undefined };
}
