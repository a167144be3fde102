import { isPlain } from '../../lab/script/guards.ts';
import type { ActionData } from '../../lessons/formats/data.ts';
import type { Command } from '../../lessons/model/schema.ts';
import { readAction, readCommand, type ActionScope } from '../../lessons/notation/actions.ts';
import { suggest } from '../../text/nearest.ts';
import type { Path, YamlFile } from '../files/yaml-file.ts';
import type { HostFiles } from './host-files.ts';

/** Reads the set-ups and solutions of one YAML file. They may use the lesson's `files/` folder. */
export class ActionReader {
  readonly #file: YamlFile;
  readonly #scope: ActionScope;

  constructor(file: YamlFile, hosts: readonly string[], files: HostFiles) {
    const fileNamed = (path: Path, name: string): string | undefined => {
      if (files.names.includes(name)) return files.use(name);
      const help = files.names.length > 0 ? suggest(name, files.names) : 'Create it beside lab.yaml.';
      return file.report(path, `There is no file "files/${name}". ${help}`);
    };
    this.#file = file;
    this.#scope = { source: file, hosts, fileNamed };
  }

  read(path: Path, values: readonly unknown[]): ActionData[] {
    return values.flatMap((value, i) => this.readOne([...path, i], value) ?? []);
  }

  command(path: Path, entry: Parameters<typeof readCommand>[2]): string | Command {
    return readCommand(this.#scope, path, entry);
  }

  readOne(path: Path, value: unknown): ActionData | undefined {
    if (typeof value !== 'string' && !isPlain(value))
      return this.#file.report(path, 'An action must be a command. Put it in quotes.');
    if (isPlain(value) && Object.keys(value)[0]?.includes(' '))
      return this.#file.report(
        path,
        'This command contains ": ", which YAML reads as a field. Put the whole command in quotes.',
      );
    return readAction(this.#scope, path, value);
  }
}
