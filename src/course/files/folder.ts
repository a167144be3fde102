/** The files of a lesson or course, on disk or in memory. Names are relative to the folder and use forward slashes. */
export interface Folder {
  readonly path: string;
  /** The last part of its path, which is the ID of a lesson or challenge. */
  readonly name: string;
  /** The names of the files and folders directly in it. */
  entries(): string[];
  /** All files in and below a subfolder, relative to that subfolder. Empty if it doesn't exist. */
  filesIn(subfolder: string): string[];
  /** A file's size in bytes; undefined if there is no such file. */
  sizeOf(name: string): number | undefined;
  /** The content of a file that exists. */
  read(name: string): Uint8Array;
  /** A file's path as the author would type it, for messages. */
  pathOf(name: string): string;
}

/** What its author calls a file. A lab file goes by the name of a lesson's text, such as `en.md`. */
export const nameOnDisk = (folder: Folder, name: string): string => folder.pathOf(name).split(/[\\/]/).at(-1)!;

export const hasFile = (folder: Folder, name: string): boolean => folder.sizeOf(name) !== undefined;

/** Whether a file is one of those that operating systems and git leave in folders. */
export const isClutter = (name: string): boolean =>
  /(^|\/)(\.DS_Store|Thumbs\.db|desktop\.ini|\.gitkeep|\._[^/]*)$/.test(name);
