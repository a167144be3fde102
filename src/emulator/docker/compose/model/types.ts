import type { Value } from '../../../text/yaml/value.ts';
import type { ComposeProject, Service } from './project-types.ts';

export type * from './project-types.ts';

/* What the reader of Compose projects takes and returns. Paths have slashes, and are absolute unless noted. */

/** The files that the reader can see. */
export interface ProjectFiles {
  /** What is at a path; undefined if nothing is. */
  kindOf(path: string): 'file' | 'directory' | undefined;
  /** The text of a file, or of standard input for `-`. The message of an error ends the reading. */
  read(path: string): string;
}

/** The command line of `docker compose`. Its paths may be relative to `directory`. */
export interface ProjectRequest {
  /** The current directory. */
  readonly directory: string;
  /** The shell's variables. */
  readonly variables?: ReadonlyMap<string, string>;
  /** `--file`. */
  readonly files?: readonly string[];
  /** `--env-file`. */
  readonly envFiles?: readonly string[];
  /** `--profile`; `*` stands for all. */
  readonly profiles?: readonly string[];
  /** `--project-name`. */
  readonly name?: string;
  /** `--project-directory`. */
  readonly projectDirectory?: string;
  /** The services that the command names, which activates their profiles. */
  readonly services?: readonly string[];
  /** Whose `env_file` and `label_file` are read: by default those of all enabled services. */
  readonly readsFilesOf?: 'all' | 'named' | 'none';
  /** False: unlike Compose, it doesn't look for Compose files in the folders above. */
  readonly searchesParents?: boolean;
  /** False for `--no-path-resolution`. */
  readonly resolvesPaths?: boolean;
  /** False for `--no-consistency`. */
  readonly checksConsistency?: boolean;
  /** True: unlike the emulated version, it accepts the specification's `jobs`, `umask` and `use_service_name_alias`. */
  readonly readsNewerKeys?: boolean;
  /** Changes the interpolated documents of each file before they are checked. They lose their tags and origins. */
  readonly rewrite?: (documents: readonly Value[]) => Value[];
}

/** Keys and list indexes, such as `['services', 'web', 'ports', 0]`. */
export type Path = readonly (string | number)[];

/** Where a value of the project was written. */
export interface Origin {
  /** A Compose file, an env file or a label file. */
  readonly file: string;
  /** Which of the file's YAML documents, from 0. */
  readonly document: number;
  /** The path in that document, which may lead through aliases and `<<`. In an env file, the variable's name. */
  readonly path: Path;
  /** The text before interpolation: for a short form, that of the whole entry. Undefined for a map, a list or null. */
  readonly text: string | undefined;
  /** The folder to which its paths are relative. */
  readonly directory: string;
  /** What it was interpolated with. An included project has more variables than the one that includes it. */
  readonly variables: ReadonlyMap<string, string>;
}

export interface ResolvedProject {
  /** With the services whose profile is active, and with all resources, used or not. */
  readonly project: ComposeProject;
  /** The other services. They are not checked, and their env files are not read. */
  readonly disabledServices: Readonly<Record<string, Service>>;
  readonly directory: string;
  /** The files that were asked for or found, without those of `include` and `extends`. */
  readonly composeFiles: readonly string[];
  /** Those of the shell and the env files, and `COMPOSE_PROJECT_NAME`. */
  readonly variables: ReadonlyMap<string, string>;
  /**
   * The origin of the value at a path of `project`; undefined for a default that no file has. For a map or list that
   * several files add to, it is that of the first.
   */
  readonly originOf: (path: Path) => Origin | undefined;
}

interface Unreadable {
  /** What Compose prints. */
  readonly message: string;
  /** The file whose absence is the cause. */
  readonly missingFile: string | undefined;
}

export type ProjectResult = (({ readonly ok: true } & ResolvedProject) | ({ readonly ok: false } & Unreadable)) & {
  readonly warnings: readonly string[];
  readonly filesRead: readonly string[];
};
