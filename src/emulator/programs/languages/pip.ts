import type { Program } from '../../host/index.ts';
import { pipInstall } from '../python/packages.ts';
import { program } from '../shared/options.ts';
import { helping } from './help.ts';

/** Python's package manager: records the names of packages, and installs the programs of some. */
export const main: Program = helping(
  program((self) => pipInstall(self, self.argv.slice(1))),
  true,
);
