import { jsonIn } from '../../../../text/json.ts';
import { belongsTo, type Invitation } from './platforms.ts';

/** What one request to a platform may take. */
export const callLimits = { milliseconds: 10_000, bytes: 2_000_000 };

/** A platform didn't answer, or answered with an error. */
export class CallFailed extends Error {
  /** Undefined if there was no answer. */
  readonly status: number | undefined;

  constructor(message: string, status?: number) {
    super(message);
    this.status = status;
  }
}

export interface Answer {
  /** Undefined unless it's JSON. */
  readonly body: unknown;
  readonly headers: Headers;
}

async function readLimited(body: AsyncIterable<Uint8Array>): Promise<string> {
  const parts: Uint8Array[] = [];
  let size = 0;
  for await (const part of body) {
    size += part.length;
    if (size > callLimits.bytes) throw new Error('too large');
    parts.push(part);
  }
  return Buffer.concat(parts).toString('utf8');
}

/**
 * The only way in which the server calls out. It follows no redirect, since that could lead anywhere.
 * @throws CallFailed
 */
export async function call(
  platform: Pick<Invitation, 'origins'>,
  url: string,
  init: RequestInit = {},
): Promise<Answer> {
  // A query may hold a token.
  const place = url.replace(/[?#].*/s, '');
  if (!belongsTo(platform, url)) throw new CallFailed(`${place} isn't one of this platform's addresses`, 403);
  try {
    const response = await fetch(url, {
      ...init,
      redirect: 'manual',
      signal: AbortSignal.timeout(callLimits.milliseconds),
    });
    const text = response.body ? await readLimited(response.body) : '';
    if (response.ok) return { body: jsonIn(text), headers: response.headers };
    const said = text.trimStart().startsWith('<') ? '' : text.replaceAll(/[\s\p{C}]+/gu, ' ').slice(0, 200);
    throw new CallFailed(`${place} answered ${response.status} ${said}`.trim(), response.status);
  } catch (error) {
    if (error instanceof CallFailed) throw error;
    const { message, cause } = error as Error;
    throw new CallFailed(`${place}: ${(cause as Error | undefined)?.message || message}`);
  }
}
