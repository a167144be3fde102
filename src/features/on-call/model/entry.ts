import type { App } from './app.ts';

/** The service that users connect to. */
export interface Entry {
  readonly role: 'proxy' | 'web';
  /** The placeholder for its name. */
  readonly service: string;
  /** Whether it publishes its port in host mode, rather than through the routing mesh. */
  readonly usesHostMode: boolean;
}

export function entryOf({ services, files }: App): Entry {
  const role = services.proxy === undefined ? 'web' : 'proxy';
  return { role, service: `{${role}}`, usesHostMode: files['stack.yml']?.includes('mode: host') ?? false };
}
