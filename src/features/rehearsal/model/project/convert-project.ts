import { declaredIn } from '../convert/declared.ts';
import { isTooLarge, projectIn, relative, textIn } from '../convert/folder.ts';
import { convert, type Conversion, type Folder, type Options, type Refusal } from '../convert/index.ts';
import { namesIn } from '../convert/templates.ts';
import { say, text } from '../../../../i18n/text.ts';
import type { ProjectResult } from '../../../../lab/rules/compose-project.ts';
import type { Declared } from '../../../../sharing/private/harmless.ts';
import { variablesIn } from '../env-file.ts';
import { dataOf } from '../parse.ts';
import { textsIn } from '../resolved.ts';
import { labText } from '../supply/index.ts';
import { projectFolder, type GivenFiles, type ReadBlob } from './given-files.ts';
import { keepEdits } from './keep-edits.ts';

/* A conversion as the page needs it: with what can be chosen, and with the user's edits of the last result. */

export interface Project extends GivenFiles {
  /** The name of its folder, after which Compose names its volumes. */
  readonly directory: string;
  readonly options: Options;
}

export interface ConvertTask {
  readonly project: Project;
  /** The stack file of the last conversion, and the user's version of it. */
  readonly base: string;
  readonly edited: string;
}

/** What is known about a project even if it can't be converted. Paths are relative to its folder. */
export interface Survey {
  /** The Compose files in use, in order; empty if Compose can't read them. */
  readonly composeFiles: readonly string[];
  readonly filesRead: readonly string[];
  readonly profiles: readonly string[];
  /** Those that `.env` turns on. */
  readonly activeProfiles: readonly string[];
  /** The variables that the Compose files use, and that no `.env` sets. */
  readonly variables: readonly string[];
}

export interface Converted extends Conversion {
  /** `stack.yml` as the converter wrote it, and with the user's edits. */
  readonly base: string;
  readonly stack: string;
  /** The keys at which an edit had to give way. */
  readonly replaced: readonly string[];
  /** What an edit may repeat without giving anything away. */
  readonly declared: Declared;
  /** The files that a rehearsal reads. */
  readonly beside: Readonly<Record<string, string>>;
}

export interface ConvertAnswer {
  readonly result: Converted | Refusal;
  readonly survey: Survey;
}

const texts = {
  unreadable: text(
    '{path} 파일을 읽지 못했어요. 5MB를 넘거나, 폴더를 연 뒤에 바뀐 파일이에요. 바뀌었다면 폴더를 다시 여세요.',
    "{path} can't be read: it's over 5 MB, or has changed since you opened the folder. If it has, open the folder again.",
  ),
  invalid: text(
    '직접 고친 stack.yml이 올바른 YAML이 아니라서 새 결과에 옮길 수 없어요. 파일을 바로잡거나, 수정을 버리려면 내용을 비우세요.',
    "Your edits can't be carried over, because stack.yml isn't valid YAML. Correct it, or empty it to drop them.",
  ),
};

function surveyOf(folder: Folder, read: ProjectResult): Survey {
  const textAt = (path: string): string =>
    (folder.entry(path)?.kind === 'file' && !isTooLarge(folder, path) && textIn(folder.read(path))) || '';
  const sources = read.filesRead.filter((path) => /\.ya?ml$/.test(path)).map(textAt);
  const set = read.filesRead.flatMap((path) => (path.endsWith('/.env') ? Object.keys(variablesIn(textAt(path))) : []));
  const services = sources.flatMap((source) => Object.values(dataOf(source).services ?? {}));
  const passedOn = Object.values(read.ok ? read.project.services : {}).flatMap(({ environment = {} }) =>
    Object.keys(environment).filter((name) => environment[name] === null),
  );
  const used = [...sources.flatMap((source) => namesIn(source.replace(/^\s*#.*/gm, ''))), ...passedOn];
  const shown = (paths: readonly string[]): string[] => paths.map((path) => relative(folder.directory, path));
  return {
    composeFiles: shown(read.ok ? read.composeFiles : []),
    filesRead: shown(read.filesRead),
    profiles: [...new Set(services.flatMap((service) => textsIn(service?.['profiles'])))],
    activeProfiles: (read.ok && read.variables.get('COMPOSE_PROFILES')?.match(/[^\s,]+/g)) || [],
    variables: [...new Set(used)].filter((name) => !set.includes(name) && !/^(PWD|COMPOSE_PROJECT_NAME)$/.test(name)),
  };
}

/** After an edit of the project or in a newer release, a decision may no longer offer what was chosen. It's open again then. */
function withValidChoices(folder: Folder, options: Options): Options {
  const choosing = (choices: Options['choices'] = {}): Options => ({ ...options, choices });
  if (!convert(folder, choosing()).ok) return options;
  return Object.entries(options.choices ?? {}).reduce((valid, [id, choice]) => {
    const tried = choosing({ ...valid.choices, [id]: choice });
    return convert(folder, tried).ok ? tried : valid;
  }, choosing());
}

/** @returns the answer for the page, and what the converter was given */
export function convertProject({ project, base, edited }: ConvertTask, read: ReadBlob) {
  const unreadable: string[] = [];
  const folder = projectFolder(project.directory, project, read, (path) => unreadable.push(path));
  let { options } = project;
  let conversion = convert(folder, options);
  if (!conversion.ok) conversion = convert(folder, (options = withValidChoices(folder, options)));
  const resolved = projectIn(folder, options);
  const resultOf = (made: Conversion | Refusal): Converted | Refusal => {
    if (unreadable[0] !== undefined) return { ok: false, message: say(texts.unreadable, { path: unreadable[0] }) };
    if (!made.ok) return made;
    if (!resolved.ok) throw new Error(resolved.message);
    const { 'stack.yml': next = '', ...others } = Object.fromEntries(
      made.files.map(({ path, content }) => [path, labText(content)]),
    );
    const merged = keepEdits(base, edited, next);
    if (!merged) return { ok: false, message: texts.invalid };
    const declared = declaredIn(resolved.project);
    return { ...made, base: next, stack: merged.text, replaced: merged.replaced, declared, beside: others };
  };
  const answer: ConvertAnswer = { result: resultOf(conversion), survey: surveyOf(folder, resolved) };
  return { answer, folder, options };
}
