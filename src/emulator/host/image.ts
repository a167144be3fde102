import type { Micros, Part } from '../sim/index.ts';
import type { Host, Program } from './types.ts';

/** The files of an image for `Host.makeTree`: path → content, program, link or directory. */
export type TreeSource = Parameters<Host['makeTree']>[0];

/** How a container is started from an image (the OCI image configuration). */
export interface ImageConfig {
  Cmd?: string[];
  Entrypoint?: string[];
  Env?: string[];
  ExposedPorts?: string[];
  Volumes?: string[];
  WorkingDir?: string;
  User?: string;
  Labels?: Record<string, string>;
  StopSignal?: string;
  Healthcheck?: {
    Test: string[];
    Interval?: number;
    Timeout?: number;
    StartPeriod?: number;
    StartInterval?: number;
    Retries?: number;
  };
  /** Runs the shell form of commands; `/bin/sh -c` when absent. */
  Shell?: string[];
  /** Instructions for images that are built on this one. */
  OnBuild?: string[];
}

/** The properties of a container that its image's programs depend on. */
export interface ImageUse {
  /** Entrypoint and arguments. */
  readonly command: readonly string[];
  readonly workdir: string;
  readonly user: string;
  readonly env: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
  /** The command of its health check, as `docker inspect` shows it. */
  readonly health: readonly string[];
  /** Ports that are exposed, or published by the container or its service. */
  readonly ports: readonly number[];
  readonly hostNetwork: boolean;
}

/**
 * An image: names, configuration, files. A lesson or an embedding page may define its own. Missing IDs and digests are hashed
 * from the rest.
 */
export interface ImageDefinition {
  /** Repository and tags, `nginx` and `['latest', '1.27']`; all tags name the same image. */
  repository: string;
  tags: readonly string[];
  config: ImageConfig;
  /**
   * Called for each use, so that big images cost nothing until then. A build passes no `use`, because it is no
   * container.
   */
  files: (use?: ImageUse) => TreeSource;
  /** What runs in place of any command and health check, whatever files there are. */
  instead?: { readonly command: Program; readonly healthCheck: Program };
  /** Manifest digest in the registry, `sha256:` and 64 hex digits. */
  digest?: string;
  /** Bytes on disk. */
  size?: number;
  created?: Micros;
  /**
   * Layers for `docker pull` and `docker history`: size in bytes, and the command that created each. `content`
   * distinguishes layers of the same size and command.
   */
  layers?: readonly { size: number; createdBy: string; content?: string }[];
  platforms?: readonly { os: string; architecture: string }[];
}

/** The answer of a stand-in on a path. */
export type OwnAnswer = string | { readonly status?: number; readonly type?: string; readonly body?: string };

/** The behaviour of a stand-in for an image, as the lab's maker describes it. */
export interface OwnImage {
  /** The only ports on which it answers HTTP. */
  readonly port?: number | readonly number[];
  /** Answers by path; `*` is for all other paths. */
  readonly answers?: Readonly<Record<string, OwnAnswer>>;
  /** A line that it prints when it begins to answer. */
  readonly log?: string;
  /** Seconds until it answers. */
  readonly startsIn?: number;
  /** The status with which it ends by itself, and the seconds between its first answer and that end (0). */
  readonly exit?: { readonly status: number; readonly after?: number };
  /** The services in whose tasks it ends with status 0 once it has started. */
  readonly jobs?: readonly string[];
  /** All tags that exist; any when absent. */
  readonly tags?: readonly string[];
  /** Makes it a release of the built-in web application instead of a stand-in. Only `tags` and `startsIn` apply then. */
  readonly webApp?: WebApp;
}

/** A release of the web application that on-call incidents use (`images/hub/web-app.ts`). */
export interface WebApp {
  /** Its name on its page and in its log. */
  readonly title: string;
  /** The table whose `name` column its page lists; `items` by default. */
  readonly table?: string;
  /** A table with a `reference` column. A POST to `/TABLE` adds its body as a row, and a GET lists the rows. */
  readonly records?: string;
  /** It stores records through a pool of connections, which doesn't recover once one of them breaks in use. */
  readonly fragilePool?: boolean;
  /** Variables without which it doesn't start. */
  readonly requires?: readonly string[];
  /** The memory that it needs to start, up to 64. */
  readonly megabytes?: number;
  /** The error with which every request for its page fails. */
  readonly bug?: string;
}

/** The lab maker's own images and registries, in addition to the public ones. */
export interface OwnRegistries {
  /**
   * Descriptions of images, by name: `registry.mycorp.com/team/app`. A name with a tag describes only that tag, and
   * takes precedence.
   */
  readonly images?: Readonly<Record<string, OwnImage>>;
  /** Registries that need a login, with `name:password`: `registry.mycorp.com`. */
  readonly logins?: Readonly<Record<string, string>>;
}

/** A search result of a public registry. */
export interface FoundRepository {
  readonly name: string;
  readonly about: string;
  readonly stars: number;
  readonly official: boolean;
}

/** Images of a lab's public registries, beside those in its catalogue. */
export interface ImageHub {
  /**
   * The image of a tag, with all its tags. Undefined if the tag does not exist. `own`: the image belongs to the lab's
   * maker, who describes it.
   */
  find: (repository: string, tag: string, own?: OwnImage) => ImageDefinition | undefined;
  /** The tags of a repository; undefined if it does not exist. */
  tags: (repository: string) => readonly string[] | undefined;
  /** Repositories that match a word, the most popular first. */
  search: (term: string) => readonly FoundRepository[];
}

/** Loads a hub when its first image is needed. */
export type HubLoader = Part<{ hub: ImageHub }>;
