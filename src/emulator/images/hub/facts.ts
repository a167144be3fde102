import type { TagRules } from './tags.ts';
import table from './table.json' with { type: 'json' };

/** The facts about a public image: a line of table.json. data/README.md explains the fields. */
export interface Facts {
  readonly also?: readonly string[];
  readonly about: string;
  readonly tags: TagRules;
  readonly latest: string | null;
  /** `80/tcp http`. */
  readonly ports?: readonly string[];
  readonly listens?: readonly string[];
  readonly entrypoint?: readonly string[] | null;
  readonly cmd?: readonly string[] | null;
  readonly env?: Readonly<Record<string, string>>;
  readonly volumes?: readonly string[];
  /** Folders and files of the image that its configuration does not mention. */
  readonly holds?: readonly string[];
  readonly workdir?: string;
  readonly user?: string;
  readonly stopSignal?: string;
  readonly healthcheck?: HealthCheck;
  readonly base?: 'alpine' | 'busybox' | 'debian' | 'rhel' | 'scratch';
  readonly tools?: readonly string[];
  readonly needs?: readonly { readonly anyOf: readonly string[]; readonly exit: number; readonly says: string }[];
  readonly ends?: number;
  readonly differs?: readonly Difference[];
  readonly sizeMB: number;
  /** The image's Dockerfile has been read: it contains only the listed programs. */
  readonly read?: true;
}

export interface HealthCheck {
  readonly test: readonly string[];
  /** Durations like `30s`. */
  readonly interval?: string;
  readonly timeout?: string;
  readonly startPeriod?: string;
  readonly startInterval?: string;
  readonly retries?: number;
}

/** What differs in versions below one (`<18`), in a major version (`1`), or in a variant (`alpine`). */
export interface Difference extends Partial<
  Pick<Facts, 'ports' | 'entrypoint' | 'cmd' | 'env' | 'volumes' | 'workdir' | 'user' | 'stopSignal' | 'base' | 'ends'>
> {
  readonly of: string;
  /** Additional programs, and missing ones. */
  readonly with?: readonly string[];
  readonly without?: readonly string[];
}

/** The stand-in's own program, which is the entrypoint of images with an unknown configuration. */
export const STAND_IN = '/stand-in';

const entries = Object.entries(table as unknown as Readonly<Record<string, Facts>>);

/**
 * All known images by their names, including alternative names. If versions have moved to another name, the old name
 * only has `latest`.
 */
export const catalogue: ReadonlyMap<string, Facts> = new Map(
  entries.flatMap(([name, facts]) => {
    const { moved } = facts.tags;
    const here = moved === undefined ? facts : { ...facts, tags: { releases: 'latest' } };
    const names = [name, ...(facts.also ?? [])].map((each) => [each, here] as const);
    return moved === undefined ? names : [...names, [moved, facts] as const];
  }),
);

/** Whether a version is below another: `1.18.0` is below `1.19`. */
function isBelow(version: string, limit: string): boolean {
  const [ours, theirs] = [version, limit].map((text) => text.split('.').map(Number)) as [number[], number[]];
  const at = theirs.findIndex((part, i) => (ours[i] ?? 0) !== part);
  return at >= 0 && (ours[at] ?? 0) < (theirs[at] ?? 0);
}

/** The facts about one image of a repository. */
export function factsOf(facts: Facts, version: string, variant: string): Facts {
  const applies = ({ of }: Difference): boolean => {
    if (of.startsWith('<')) return version !== '' && isBelow(version, of.slice(1));
    if (/^\d/.test(of)) return version === of || version.startsWith(`${of}.`);
    return of.split('-').every((word) => variant.split('-').some((part) => part.replace(/[\d.]+$/, '') === word));
  };
  return (facts.differs ?? []).filter(applies).reduce<Facts>((sum, { of: _, with: more, without, ...change }) => {
    const tools = (sum.tools ?? []).filter((name) => !without?.includes(name));
    return { ...sum, ...change, tools: [...tools, ...(more ?? [])] };
  }, facts);
}
