import { textOfFile } from '../../text/text-file.ts';

/** The text of a file that the user chose or dropped. Rejects with an EncodingError unless it's UTF-8 or UTF-16. */
export const textIn = async (file: Blob): Promise<string> => textOfFile(new Uint8Array(await file.arrayBuffer()));
