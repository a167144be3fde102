import { EncodingError } from '../../../text/text-file.ts';
import type { LabPage } from '../lab-page.ts';
import { textIn } from '../../controls/read-text-file.ts';
import { fill } from '../../words/index.ts';

/** The largest file that a lab accepts, in bytes. Its script contains each file. */
const maxSize = 1_000_000;

/**
 * Writes files that the learner has dropped on the editor into the directory that it lists, and opens the last one.
 * Returns the reason why a file was refused, or an empty text.
 */
export async function takeFiles({ lab, editor, t }: LabPage, files: Iterable<File>): Promise<string> {
  const { host, path } = editor.folder.value;
  let problem = '';
  for (const file of files)
    try {
      if (file.size > maxSize) throw new RangeError(file.name);
      const target = `${path === '/' ? '' : path}/${file.name}`;
      lab.send({ type: 'file.write', host, path: target, content: await textIn(file) });
      editor.open(host, target);
    } catch (error) {
      // Reading a folder fails too, with another error.
      problem = fill(error instanceof EncodingError ? t.notUtf8 : t.noTextFile, { name: file.name });
    }
  return problem;
}
