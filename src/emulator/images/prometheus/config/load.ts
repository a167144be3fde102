import type { Process } from '../../../host/index.ts';
import { withoutPlaceholder } from '../../shared/placeholders.ts';
import { SettingsError } from './decode.ts';
import { readRules, type RuleFile } from './rule-file.ts';
import { readSettings, type Settings } from './settings.ts';

/** A mistake in a rule file. */
export class RulesError extends SettingsError {}

export interface Configuration {
  /** The text of prometheus.yml. */
  readonly content: string;
  readonly settings: Settings;
  readonly ruleFiles: readonly RuleFile[];
}

/** The files of a pattern such as `rules/*.yml`, which starts at the folder of the configuration. */
function filesOf({ space }: Process, config: string, pattern: string): string[] {
  const path = pattern.startsWith('/') ? pattern : `${config.replace(/\/[^/]*$/, '')}/${pattern.replace(/^\.\//, '')}`;
  if (!/[*?[]/.test(path)) return [path];
  const folder = path.replace(/\/[^/]*$/, '');
  const name = path
    .slice(folder.length + 1)
    .replace(/[.+^${}()|\\]/g, '\\$&')
    .replaceAll('*', '.*')
    .replaceAll('?', '.');
  return space.files.exists(folder)
    ? space.files
        .list(folder)
        .filter((each) => new RegExp(`^${name}$`).test(each))
        .map((each) => `${folder}/${each}`)
    : [];
}

function rulesIn(file: string, content: string): RuleFile {
  try {
    return readRules(file, content);
  } catch (error) {
    if (error instanceof SettingsError) throw new RulesError(`${file}: ${error.message}`);
    throw error;
  }
}

/** Reads the configuration and its rules. Throws SettingsError and Errno. */
export function loadConfiguration(self: Process, path: string): Configuration {
  const config = self.resolve(path);
  const content = withoutPlaceholder(self.space.files.readFile(config));
  const settings = readSettings(content);
  const ruleFiles = settings.ruleFiles
    .flatMap((pattern) => filesOf(self, config, pattern))
    // A file that does not exist is no error: it may come later.
    .filter((file) => self.space.files.exists(file))
    .map((file) => rulesIn(file, self.space.files.readFile(file)));
  return { content, settings, ruleFiles };
}

/** One sentence for each setting of a file that is not emulated. */
export const noticesAbout = (path: string, { notEmulated }: Pick<Settings, 'notEmulated'>): string[] =>
  notEmulated.map((setting) => `Swarmbox does not emulate ${setting} in ${path.slice(path.lastIndexOf('/') + 1)}`);
