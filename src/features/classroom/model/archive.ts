import { isPlain } from '../../../lab/script/guards.ts';
import { jsonIn } from '../../../text/json.ts';
import type { ClassSettings } from './protocol.ts';
import { RefusedByServer, type ClassConnection } from './server-connection.ts';

/*
 * A whole class as one file: gzipped lines of JSON. The first is an `ArchiveHead`, each of the next is an `ArchiveRow`,
 * and the last counts the rows. A term's work can be far larger than one request, so it travels in pieces.
 */

/** Format 2 added the table `adjustments` and learners' real names. */
export const archiveFormat = 2;

export interface ArchiveHead {
  readonly swarmboxClass: number;
  readonly code: string;
  readonly settings: ClassSettings;
  readonly doorOpen: boolean;
}

/** A row of the database; `server/archive/tables.ts` lists the columns. A learner comes before their work. */
export interface ArchiveRow {
  readonly table: string;
  readonly [column: string]: unknown;
}

/** The beginning of an export. The rows of each learner take another request. */
export interface ArchiveStart {
  readonly head: ArchiveHead;
  readonly rows: readonly ArchiveRow[];
  readonly learners: readonly string[];
}

export type ArchiveFault = 'not an archive' | 'newer archive' | 'damaged archive';

export class ArchiveError extends Error {
  readonly reason: ArchiveFault;

  constructor(reason: ArchiveFault) {
    super(reason);
    this.reason = reason;
  }
}

type Post = ClassConnection['post'];

export interface TransferOptions {
  /** Reports the share that is done, from 0 to 1. */
  readonly onProgress?: (share: number) => void;
  /** Rejects the transfer with its reason, once the request that is under way has been answered. */
  readonly signal?: AbortSignal;
}

/** About how many characters and rows go into one request. */
const batch = { length: 1_000_000, rows: 1_000 };
/** No row is longer, because each arrived in a single request. */
const maxLine = 25_000_000;

const asLines = (values: readonly object[]): Blob => new Blob(values.map((value) => `${JSON.stringify(value)}\n`));

/** @param request posts as the class's teacher */
export async function exportClass(request: Post, { onProgress, signal }: TransferOptions = {}): Promise<Blob> {
  onProgress?.(0);
  const { head, rows, learners } = await request<ArchiveStart>('export', {});
  const parts = [asLines([head, ...rows])];
  let count = rows.length;
  for (const [i, learner] of learners.entries()) {
    signal?.throwIfAborted();
    onProgress?.(i / learners.length);
    const own = await request<ArchiveRow[]>('export-learner', { learner });
    parts.push(asLines(own));
    count += own.length;
  }
  const text = new Blob([...parts, asLines([{ rows: count }])]);
  const file = await new Response(text.stream().pipeThrough(new CompressionStream('gzip'))).blob();
  signal?.throwIfAborted();
  return file;
}

/** Safari unpacks what it downloads, so the file may or may not be compressed. */
async function* linesOf(file: Blob): AsyncGenerator<string> {
  const [a, b] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  const bytes = a === 0x1f && b === 0x8b ? file.stream().pipeThrough(new DecompressionStream('gzip')) : file.stream();
  const reader = bytes.pipeThrough(new TextDecoderStream()).getReader();
  const read = () => reader.read().catch(() => Promise.reject(new ArchiveError('damaged archive')));
  let rest = '';
  for (let part = await read(); !part.done; part = await read()) {
    const lines = part.value.split('\n');
    lines[0] = rest + lines[0]!;
    rest = lines.pop()!;
    if (rest.length > maxLine) throw new ArchiveError('not an archive');
    yield* lines.filter((line) => line.trim() !== '');
  }
  if (rest.trim() !== '') yield rest;
}

function parse(line: string): Record<string, unknown> {
  const value = jsonIn(line);
  if (isPlain(value)) return value;
  throw new ArchiveError('damaged archive');
}

/** Reads the whole file once, so that nothing is sent unless it's complete. */
async function inspect(file: Blob, signal: AbortSignal | undefined): Promise<{ head: object; rows: number }> {
  let head: Record<string, unknown> | undefined;
  let last: Record<string, unknown> = {};
  let lines = 0;
  for await (const line of linesOf(file)) {
    signal?.throwIfAborted();
    if (lines++ === 0 && !line.includes('"swarmboxClass"')) break;
    last = parse(line);
    head ??= last;
    if (Number(head['swarmboxClass']) > archiveFormat) throw new ArchiveError('newer archive');
  }
  if (!head) throw new ArchiveError('not an archive');
  if (last['rows'] !== lines - 2) throw new ArchiveError('damaged archive');
  return { head, rows: lines - 2 };
}

async function* batchesOf(file: Blob): AsyncGenerator<object[]> {
  let [rows, length] = [[] as object[], 0];
  for await (const line of linesOf(file)) {
    if (rows.length === batch.rows || (rows.length > 0 && length + line.length > batch.length)) {
      yield rows;
      [rows, length] = [[], 0];
    }
    const row = parse(line);
    if ('table' in row) rows.push(row);
    length += line.length;
  }
  yield rows;
}

/**
 * Creates a class from a file, with a new key for its teacher. The class appears whole or not at all.
 * @throws ArchiveError, RefusedByServer, or another error if the server can't be reached
 */
export async function importClass(
  post: Post,
  file: Blob,
  { password = '', onProgress, signal }: TransferOptions & { password?: string } = {},
): Promise<{ code: string; key: string }> {
  onProgress?.(0);
  const { head, rows: total } = await inspect(file, signal);
  let draft: { code: string; key: string } | undefined;
  try {
    draft = await post('import', { ...head, password });
    let sent = 0;
    for await (const rows of batchesOf(file)) {
      signal?.throwIfAborted();
      await post('import-rows', { ...draft, rows });
      onProgress?.((sent += rows.length) / Math.max(total, 1));
    }
    signal?.throwIfAborted();
    const created = await post<{ code: string; key: string }>('import-finish', { ...draft, rows: total });
    // If the class can't be deleted again, its teacher needs the key.
    if (
      signal?.aborted &&
      (await post('delete', created).then(
        () => true,
        () => false,
      ))
    )
      throw signal.reason;
    return created;
  } catch (error) {
    // If the server can't be told, it deletes the draft by itself.
    if (draft) await post('import-cancel', draft).catch(() => undefined);
    throw error instanceof RefusedByServer && error.reason === 'not understood'
      ? new ArchiveError('damaged archive')
      : error;
  }
}
