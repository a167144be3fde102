import { createSocket } from 'node:dgram';
import { once } from 'node:events';

const headerSize = 12;
const typeA = 1;
const [found, noSuchName] = [0x8180, 0x8183];

/** Serves the addresses of some names on port 53. No other name exists. */
export async function serveNames(address: string, names: ReadonlyMap<string, string>): Promise<void> {
  const socket = createSocket('udp4');
  socket.on('message', (query, sender) => {
    const response = answer(query, names);
    // The sender may have been switched off meanwhile.
    if (response) socket.send(response, sender.port, sender.address, () => undefined);
  });
  await once(socket.bind(53, address), 'listening');
}

/** The response to a DNS query, or nothing if the query is incomplete. */
export function answer(query: Buffer, names: ReadonlyMap<string, string>): Buffer | undefined {
  const labels: string[] = [];
  let at = headerSize;
  for (let length = query[at]; length; length = query[at]) {
    labels.push(query.toString('latin1', at + 1, at + 1 + length));
    at += 1 + length;
  }
  const end = at + 5;
  if (end > query.length) return undefined;

  const address = names.get(labels.join('.').toLowerCase());
  const records = address !== undefined && query.readUInt16BE(at + 1) === typeA ? [addressRecord(address)] : [];
  const header = words(query.readUInt16BE(0), address === undefined ? noSuchName : found, 1, records.length, 0, 0);
  return Buffer.concat([header, query.subarray(headerSize, end), ...records]);
}

/** A pointer to the question's name, type A, class IN, a lifetime of 60 seconds, and four bytes of address. */
const addressRecord = (address: string): Buffer =>
  Buffer.concat([words(0xc000 + headerSize, typeA, 1, 0, 60, 4), Buffer.from(address.split('.').map(Number))]);

const words = (...values: number[]): Buffer => Buffer.from(values.flatMap((value) => [value >> 8, value & 0xff]));
