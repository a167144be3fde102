import type { Server } from 'node:http';
import type { Lab } from '../../lab/index.ts';
import { bridge, type BridgeOptions, type Handler } from './bridge.ts';
import { strangerAtEngine } from './strangers.ts';

const socketPath = '/var/run/docker.sock';

/** Parses a JSON body, whatever content type the client sends; returns any other body as text. */
function valueOf(text: unknown): unknown {
  if (typeof text !== 'string') return text;
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return text;
  }
}

/** An HTTP server that passes every request to the engine of one host of a lab, like the engine's unix socket. */
export function engineServer(lab: () => Lab, hostName: string, time: BridgeOptions['time'], address = ''): Server {
  return bridge({
    lab,
    time,
    refusalOf: (request) => strangerAtEngine(request, address),
    handler: () => {
      const engine: Handler | undefined = lab().cluster.machines.get(hostName)?.host.sockets.get(socketPath);
      return engine && ((request, from) => engine({ ...request, body: valueOf(request.body) }, from));
    },
    // Clients wait for the head of this answer before they start a container. The real daemon sends it early too.
    isEarly: (path) => /\/containers\/[^/]+\/wait\b/.test(path),
  });
}
