import type { Process } from '../host/index.ts';
import { accessFile } from './local-files.ts';

/** `~/.docker/config.json`, as far as a lab needs it: the registry logins, and the context in use. */
export interface ConfigFile {
  auths?: Record<string, { auth?: string }>;
  currentContext?: string;
}

/** Where the client keeps its settings and contexts. */
export const settingsFolder = ({ env }: Process): string =>
  env.get('DOCKER_CONFIG') ?? `${env.get('HOME') ?? '/root'}/.docker`;

const pathOf = (self: Process): string => `${settingsFolder(self)}/config.json`;

export const hasConfig = (self: Process): boolean => self.space.files.exists(pathOf(self));

/** An unreadable file counts as an empty one. */
export function readConfig(self: Process): ConfigFile {
  try {
    return hasConfig(self) ? (JSON.parse(self.space.files.readFile(pathOf(self))) as ConfigFile) : {};
  } catch {
    return {};
  }
}

/** Writes the file and returns its path. */
export function writeConfig(self: Process, config: ConfigFile): string {
  const path = pathOf(self);
  const text = JSON.stringify({ auths: {}, ...config }, null, '\t');
  accessFile('write', path, () => self.space.files.writeFile(path, text, { parents: true, mode: 0o600 }));
  return path;
}
