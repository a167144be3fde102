import type { Language, Text } from '../../../../i18n/text.ts';
import type { Fact } from '../../../../lab/stand-ins/facts.ts';
import type { ChangeKind } from './words/changes.ts';

export type { ChangeKind };

export type Content = string | Uint8Array;

export interface Entry {
  readonly kind: 'file' | 'directory' | 'other';
  /** Bytes. */
  readonly size: number;
  /** The other fields are about what the link leads to. */
  readonly isLink?: boolean;
  /** Unknown for a file that was dropped on a page. */
  readonly access?: { readonly mode: number; readonly uid: number; readonly gid: number };
}

/** A project's files, which are read only when needed. Paths are absolute, with slashes. */
export interface Folder {
  readonly directory: string;
  /** Whether `directory` is the project's real path. If not, the result expects to be put in a folder inside the project. */
  readonly isRealPath: boolean;
  entry(path: string): Entry | undefined;
  /** The names in a directory. */
  list(path: string): readonly string[];
  read(path: string): Content;
}

export interface Options {
  /** `--file`, `--env-file` and `--profile` of `docker compose`. */
  readonly files?: readonly string[];
  readonly envFiles?: readonly string[];
  readonly profiles?: readonly string[];
  /** The shell's variables. */
  readonly variables?: Readonly<Record<string, string>>;
  /** The stack's name; by default, the project's. */
  readonly name?: string;
  /** Where built images go, such as `ghcr.io/team`. */
  readonly registry?: string;
  /** The ID of a choice, by the ID of its decision. */
  readonly choices?: Readonly<Record<string, string>>;
  /** The absolute path of the folder that the result goes to. Without one, it's a download, to be unpacked directly inside the project. */
  readonly out?: string;
  /** The language of DEPLOY.md; English by default. */
  readonly language?: Language;
}

export interface Choice {
  readonly id: string;
  readonly text: Text;
}

export interface Decision {
  /** The one that is asked: `groupId`, unless the owner has used `ownId`. */
  readonly id: string;
  /** It decides all the changes that have it at once. */
  readonly groupId: string;
  /** It decides this change alone. */
  readonly ownId: string;
  readonly choices: readonly Choice[];
  /** The owner's choice, or else the safe default. Undefined while the decision is open. */
  readonly chosen: string | undefined;
}

/** Something that a container gets. A path includes all that is below it, and `*` is the whole aspect. */
export type Subject = Pick<Fact, 'aspect' | 'subject'>;

export interface Change {
  readonly kind: ChangeKind;
  /** Its name in the Compose project; undefined for a change to the whole project. */
  readonly service: string | undefined;
  /** `file` is relative to the project's folder, and `key` is a path such as `services.web.ports`. */
  readonly place: { readonly file: string; readonly line: number | undefined; readonly key: string };
  readonly what: Text;
  readonly why: Text;
  /** A lesson and its step: `volumes#pin`. */
  readonly lesson: string;
  readonly decision: Decision | undefined;
  /** Whether the owner should read it before deploying. The others are routine. */
  readonly needsAttention: boolean;
  /** The differences that the owner's choice causes. A default has none. */
  readonly explains: readonly Subject[];
}

export interface OutputFile {
  /** Relative to the output folder. */
  readonly path: string;
  readonly content: Content;
  /** It may hold a password, so Git ignores it. Write it with mode 600, and keep it out of links and saved labs. */
  readonly isPrivate: boolean;
}

/** An entry of a list in DEPLOY.md that an edit of stack.yml can make obsolete. */
export interface Advice {
  readonly kind: ChangeKind;
  /** Its name in the stack. */
  readonly service: string;
  /** Markdown. */
  readonly line: string;
}

/** A block of Markdown, or a list of advice. */
export type GuidePart = string | { readonly introduction: string; readonly advice: readonly Advice[] };

export interface Conversion {
  readonly ok: true;
  /** The stack's name. */
  readonly name: string;
  readonly files: readonly OutputFile[];
  /** DEPLOY.md in parts, from which `guideText` writes it for an edited stack.yml. */
  readonly guide: readonly GuidePart[];
  /** Open decisions come first, and then whatever else needs attention. */
  readonly changes: readonly Change[];
  /** While there are any, the files show each one's first choice, and Docker refuses stack.yml. */
  readonly open: readonly Decision[];
  /** What `variables.sh` exports, for tools that can't run it. It has passwords. */
  readonly variables: Readonly<Record<string, string>>;
  /** The commands of DEPLOY.md that the stack needs on any swarm: node labels, networks and secrets. */
  readonly setup: readonly string[];
  /** The new volumes, into which DEPLOY.md copies what a service's container has at `target`. */
  readonly copies: readonly Readonly<Record<'name' | 'service' | 'target', string>>[];
  /** Each service's name in the stack, by its name in the project. */
  readonly services: Readonly<Record<string, string>>;
}

export interface Refusal {
  readonly ok: false;
  readonly message: Text;
  /** The file whose absence is the cause, relative to the project's folder. */
  readonly missingFile?: string;
}
