import type { Process } from '../../host/index.ts';
import type { Declared, Options } from '../shared/options.ts';

export const APT_OPTIONS = `y|yes|assume-yes|force-yes q|quiet o|option= allow-downgrades allow-change-held-packages no-upgrade
  only-upgrade upgradable|upgradeable installed a|all-versions`;

/** How apt was called. */
export interface Call {
  readonly self: Process;
  readonly words: readonly string[];
  readonly yes: boolean;
  /** 1: without progress. 2: only errors and dpkg's output. */
  readonly quiet: number;
  readonly options: Options<Declared<typeof APT_OPTIONS>>;
}
