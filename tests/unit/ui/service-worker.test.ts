import { afterEach, describe, expect, it, vi } from 'vitest';

afterEach(() => void vi.unstubAllGlobals());

describe('a new service worker', () => {
  it('takes over from the old one without waiting for its tabs to close', async () => {
    const scope = Object.assign(new EventTarget(), {
      registration: { scope: 'https://school.example/swarm/' },
      clients: { get: vi.fn<() => Promise<undefined>>(), claim: vi.fn<() => void>() },
      skipWaiting: vi.fn<() => Promise<void>>(),
    });
    vi.stubGlobal('self', scope);
    // Workbox uses `self` as soon as it's imported.
    const { start } = await import('../../../src/ui/offline/worker/index.ts');
    start(scope as unknown as Parameters<typeof start>[0], { id: 'second', bytes: 0, files: {}, parts: {} });

    scope.dispatchEvent(new Event('install'));
    expect(scope.skipWaiting).toHaveBeenCalledOnce();
    scope.dispatchEvent(new Event('activate'));
    expect(scope.clients.claim).toHaveBeenCalledOnce();
  });
});
