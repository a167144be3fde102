import { NetError, type HttpResponse, type Process } from '../../host/index.ts';
import { second, within, type Co } from '../../sim/index.ts';

/** A request got no response. The message is that of Go's HTTP client, without the URL. */
export class PostError extends Error {}

const timeout = 10 * second;

/** Sends JSON to an `http://` URL, and waits up to ten seconds for the response. Throws PostError. */
export function* post(self: Process, url: URL, value: unknown): Co<HttpResponse> {
  if (url.protocol !== 'http:') throw new PostError('sending over https is not emulated by Swarmbox');
  const address = `${url.hostname}:${url.port || 80}`;
  const request = self.request(`tcp://${address}`, {
    method: 'POST',
    target: url.pathname + url.search,
    headers: { host: url.host, 'content-type': 'application/json' },
    body: JSON.stringify(value),
  });
  try {
    return yield* within(self.clock, request, timeout, () => {
      throw new PostError('context deadline exceeded');
    });
  } catch (error) {
    if (!(error instanceof NetError)) throw error;
    throw new PostError(
      error.fault === 'no such host'
        ? `dial tcp: lookup ${url.hostname}: no such host`
        : `dial tcp ${address}: connect: ${error.fault}`,
    );
  }
}
