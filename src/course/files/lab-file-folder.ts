import { readdirSync, statSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { DiskFolder } from './disk-folder.ts';
import type { Folder } from './folder.ts';
import { isTextFile, languageOf, misnamedTranslation, readLabName } from './names.ts';

/**
 * Presents a lab file as a lesson's folder: `scale.lab.md` is its `en.md`, and `scale.ko.lab.md` its `ko.md`. Of the other
 * files beside it, which may belong to anything, it only has the pictures.
 */
class LabFileFolder implements Folder {
  readonly path: string;
  readonly name: string;
  readonly #parent: DiskFolder;
  /** The names on disk, by those in a lesson's folder. */
  readonly #texts = new Map<string, string>();
  /** Files such as `scale.ko.md`, which may have been meant as translations. */
  readonly #strays: string[] = [];

  constructor(path: string, id: string) {
    this.path = path;
    this.name = id;
    this.#parent = new DiskFolder(dirname(path));
    for (const file of [...readdirSync(dirname(path)), basename(path)]) {
      const lab = readLabName(file);
      const isOwn =
        lab?.id === id && (lab.language !== readLabName(basename(path))!.language || file === basename(path));
      if (isOwn) this.#texts.set(`${lab.language}.md`, file);
      else if (misnamedTranslation(file)?.id === id) this.#strays.push(file);
    }
  }

  entries(): string[] {
    return [...this.#texts.keys(), ...this.#strays];
  }

  filesIn(): string[] {
    return [];
  }

  sizeOf(name: string): number | undefined {
    const isOthers = /\.(?:ya?ml|ts)$/.test(name) || (isTextFile(name) && !this.#texts.has(name));
    return isOthers ? undefined : this.#parent.sizeOf(this.#texts.get(name) ?? name);
  }

  read(name: string): Uint8Array {
    return this.#parent.read(this.#texts.get(name) ?? name);
  }

  pathOf(name: string): string {
    const unwritten = isTextFile(name) ? `${this.name}.${languageOf(name)}.lab.md` : name;
    return this.#parent.pathOf(this.#texts.get(name) ?? unwritten);
  }
}

/** Whether a path is a whole lesson in one file, named `NAME.lab.md`. */
export const isLabFile = (path: string): boolean =>
  readLabName(basename(path)) !== undefined && statSync(path, { throwIfNoEntry: false })?.isFile() === true;

/** The files of a lesson, by the path of its folder or its lab file. */
export const folderAt = (path: string): Folder =>
  isLabFile(path) ? new LabFileFolder(path, readLabName(basename(path))!.id) : new DiskFolder(path);
