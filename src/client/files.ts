import type { FromLab } from '../lab/index.ts';
import type { LabController } from './controller.ts';

/* Reads and writes the files of a lab's hosts. Each function resolves to undefined if the run ends before it answers. */

type Message<T extends FromLab['type']> = Extract<FromLab, { type: T }>;

export const readFile = (lab: LabController, host: string, path: string): Promise<Message<'file'> | undefined> =>
  lab.ask(
    { type: 'file.get', host, path },
    (message): message is Message<'file'> => message.type === 'file' && message.host === host && message.path === path,
  );

export const readFolder = (lab: LabController, host: string, path: string): Promise<Message<'folder'> | undefined> =>
  lab.ask(
    { type: 'folder.get', host, path },
    (message): message is Message<'folder'> =>
      message.type === 'folder' && message.host === host && message.path === path,
  );

/** Writes a file, and reads it back. Its content differs if the path is not writable or the disk is full. */
export async function writeFile(
  lab: LabController,
  host: string,
  path: string,
  content: string,
): Promise<Message<'file'> | undefined> {
  const applied = await lab.ask(
    { type: 'input', input: { type: 'file.write', host, path, content } },
    (message): message is Message<'script.line'> =>
      message.type === 'script.line' && message.line.input.type === 'file.write' && message.line.input.path === path,
  );
  return applied && readFile(lab, host, path);
}
