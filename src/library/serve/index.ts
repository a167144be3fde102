import { mkdirSync, rmSync } from 'node:fs';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Pace } from '../../lab/index.ts';
import { only, whole } from '../checks.ts';
import type { LabInternals } from '../lab.ts';
import type { Served, ServeOptions } from '../types.ts';
import { engineServer } from './engine.ts';
import { close, hangUp, listen } from './listen.ts';
import { PublishedPorts } from './published.ts';

/** Callbacks for the command `swarmbox serve`. */
export interface Reports {
  /** A published port has opened on this machine. */
  readonly onPublished?: (port: number, url: string) => void;
}

function checkRate(rate: number): void {
  if (!(rate >= 0 && rate <= 1000)) throw new RangeError(`rate must be a number from 0 to 1000, not ${rate}.`);
}

/** Milliseconds between two comparisons of this machine's ports with those of the lab. */
const often = 50;

/** Implements `serve`, which docs/reference/library-api.md describes. */
export async function serveLab(inside: LabInternals, options: ServeOptions, reports: Reports = {}): Promise<Served> {
  only('serve', options, ['port', 'address', 'sockets', 'rate', 'publish']);
  const { port = 0, address = '127.0.0.1', sockets, rate: first = 1, publish = true } = options;
  const { lab } = inside;
  const hosts = [...lab().cluster.machines.keys()];
  whole('port', port, 0, 65_536 - hosts.length);
  checkRate(first);

  let rate = first;
  let failure: unknown;
  const start = (): Pace => {
    const behind = Date.now() - lab().now / 1000;
    const pace = new Pace(
      lab(),
      () => look(),
      (error) => {
        failure = error;
        throw error;
      },
      // If the lab began with this machine's date, its clock also makes up for the time that creating it took.
      behind > 0 && behind < 3_600_000 ? lab().now / 1000 : Date.now(),
    );
    if (rate !== 1) pace.setRate(rate);
    return pace;
  };
  let pace: Pace | undefined;
  const time = { catchUp: () => pace?.catchUp(), wake: () => pace?.wake() };

  const published = publish ? new PublishedPorts(lab, time, address, reports.onPublished) : undefined;
  let looked = 0;
  const look = (): void => {
    if (performance.now() - looked < often) return;
    looked = performance.now();
    published?.update();
  };

  const servers = new Map<string, Server>();
  const dockerHosts: Record<string, string> = {};
  const folder = sockets === undefined ? undefined : resolve(sockets);
  const closeAll = async (): Promise<void> => {
    pace?.dispose();
    await Promise.all([...[...servers.values()].map(close), published?.close()]);
    if (folder !== undefined) for (const host of hosts) rmSync(join(folder, `${host}.sock`), { force: true });
  };
  if (folder !== undefined) mkdirSync(folder, { recursive: true });
  try {
    for (const [i, host] of hosts.entries()) {
      const server = engineServer(lab, host, time, address);
      if (folder === undefined) {
        await listen(server, port === 0 ? 0 : port + i, address);
        const name = address.includes(':') ? `[${address}]` : address;
        dockerHosts[host] = `tcp://${name}:${(server.address() as AddressInfo).port}`;
      } else {
        const path = join(folder, `${host}.sock`);
        rmSync(path, { force: true });
        await listen(server, path);
        dockerHosts[host] = `unix://${path}`;
      }
      servers.set(host, server);
    }
  } catch (error) {
    await closeAll();
    throw error;
  }
  pace = start();
  const forget = inside.onReset(() => {
    pace?.dispose();
    // Open requests belong to the lab before the reset.
    for (const server of servers.values()) hangUp(server);
    pace = start();
  });

  return {
    dockerHosts,
    published: async (number, wanted = {}) => {
      only('published', wanted, ['host', 'timeout']);
      whole('port', number, 1, 65_535);
      const { host, timeout = 60 } = wanted;
      if (!published) throw new Error('This lab is served without its published ports: leave `publish: false` out.');
      if (host !== undefined && !hosts.includes(host))
        throw new Error(`There is no host ${JSON.stringify(host)} in this lab. Its hosts are ${hosts.join(', ')}.`);
      const end = performance.now() + timeout * 1000;
      for (;;) {
        // After a reset, the old lab never answers: check again after a second.
        const url = await Promise.race([published.url(number, host), sleep(1000, undefined)]);
        if (url !== undefined) return url;
        if (failure !== undefined) throw failure as Error;
        if (performance.now() >= end)
          throw new Error(`Nothing has published port ${number}${host === undefined ? '' : ` on ${host}`} in the lab.`);
        await sleep(often);
      }
    },
    setRate: (next) => {
      checkRate(next);
      rate = next;
      pace?.setRate(next);
    },
    close: async () => {
      forget();
      await closeAll();
    },
  };
}
