import { readEnvelope, version, type LabEvent, type LabRequest } from '../../ui/embedded/messages.ts';
import { readRequest } from '../read-request.ts';

type Handlers = { readonly [K in LabRequest['type']]: (request: Extract<LabRequest, { type: K }>) => unknown };

/** The most events that a page receives when it connects later. */
const kept = 50;

/** Opens a channel to the parent page, and answers requests from it alone. */
export function connect(handlers: Handlers): { tell: (event: LabEvent) => void } {
  let port: MessagePort | undefined;
  const waiting: LabEvent[] = [];
  const post = (message: object): void => port?.postMessage({ swarmbox: version, ...message });

  const answer = async ({ data }: MessageEvent<unknown>): Promise<void> => {
    const message = readEnvelope(data);
    const id = message?.['id'];
    if (!message || !Number.isSafeInteger(id)) return;
    try {
      const request = readRequest(message);
      const result = await (handlers[request.type] as (request: LabRequest) => unknown)(request);
      post({ type: 'done', id, ...(result !== undefined && { result }) });
    } catch (error) {
      post({ type: 'failed', id, message: (error as Error).message });
    }
  };

  addEventListener('message', ({ source, data, ports }) => {
    if (source !== parent || parent === self || readEnvelope(data)?.['type'] !== 'connect' || !ports[0]) return;
    port?.close();
    port = ports[0];
    port.onmessage = (event) => void answer(event);
    for (const event of waiting) post(event);
  });
  // `hello` may go to any page, since it contains no secret. Requests of the page change the poster, so wait until that
  // has been parsed.
  if (parent !== self)
    document.addEventListener('DOMContentLoaded', () => parent.postMessage({ swarmbox: version, type: 'hello' }, '*'));
  return {
    tell: (event) => {
      waiting.push(event);
      if (waiting.length > kept) waiting.shift();
      post(event);
    },
  };
}
