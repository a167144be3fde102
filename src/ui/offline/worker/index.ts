import { clientsClaim } from 'workbox-core';
import { registerRoute, setCatchHandler } from 'workbox-routing';
import { isPage, partMissing, type Release, type WorkerQuestion } from '../protocol.ts';
import { Answers } from './answers.ts';
import { Download } from './download.ts';
import type { FetchEvent, WorkerScope } from './events.ts';
import { Store } from './store.ts';

/** Starts the service worker. The build bundles this file and adds the call, with the release that it has made. */
export function start(scope: WorkerScope<WorkerQuestion>, release: Release): void {
  const store = new Store(new URL(scope.registration.scope), release);
  const answers = new Answers(store);
  const isOpen = async (client: string): Promise<boolean> => (await scope.clients.get(client)) !== undefined;
  const download = new Download(store, isOpen);

  // A new service worker can take over at once, because it gives every open page the files of that page's release.
  scope.addEventListener('install', () => void scope.skipWaiting());
  clientsClaim();

  // Recorded steps aren't stored. A page does without them, so being offline is no error here.
  registerRoute(
    ({ url }) => url.href.startsWith(`${store.root.href}recorded/`),
    ({ request }) => fetch(request).catch(() => Response.json(null)),
  );
  registerRoute(
    ({ url, request }) => answers.pathOf(url, request.referrer) !== undefined,
    ({ url, request, event }) => answers.answer(request, answers.pathOf(url, request.referrer)!, event as FetchEvent),
  );
  setCatchHandler(async ({ url, event }) => {
    // Pages are also requested ahead of a click, which a reload would interrupt.
    if (!isPage(url.pathname)) (await scope.clients.get((event as FetchEvent).clientId))?.postMessage(partMissing);
    return Response.error();
  });

  scope.addEventListener('message', (event) => {
    const reply = async (): Promise<void> => {
      await store.pin(event.source.id, event.data.release);
      const page = new URL(event.source.url).pathname.slice(store.root.pathname.length);
      const status = await download.status(event.data.download, page).catch(() => undefined);
      event.ports[0]?.postMessage(status);
      if (status?.state === 'complete') await store.prune(isOpen, 'keep');
    };
    event.waitUntil(reply());
  });
}
