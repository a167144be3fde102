import { BrowserBackend } from '../../../../client/storage/browser.ts';
import { LabStore } from '../../../../client/storage/lab-store.ts';
import { siteRoot } from '../../../../ui/layout/site-root.ts';
import { pageProfile, profilePrefix } from '../../../../ui/storage/course-storage.ts';
import { localStore } from '../../../../ui/storage/safe-store.ts';
import { connectToClass, RefusedByServer } from '../../model/server-connection.ts';
import { WorkSync } from '../../model/work/sync.ts';
import { people } from './people.ts';

/* Homework is late by when it arrives, so the work of those whom the browser remembers doesn't wait for their return. */

/** Milliseconds between two attempts. */
const retryEvery = 10_000;

const keyOf = (profile: string): string => `${profilePrefix(profile)}swarmbox unsent`;

export const hasUnsentWork = (profile: string): boolean => localStore.readText(keyOf(profile)) !== undefined;

export const unsentProfiles = (): string[] =>
  people()
    .map(({ profile }) => profile)
    .filter(hasUnsentWork);

export const noteUnsentWork = (profile: string, isUnsent: boolean): boolean =>
  localStore.writeText(keyOf(profile), isUnsent ? 'yes' : undefined);

/** Sends the waiting work of everyone but the page's own learner. Returns a function that stops it. */
export function sendOthersWork(onSent?: () => void): () => void {
  const { post } = connectToClass(siteRoot());
  const syncs = new Map(
    people().flatMap(({ profile, member }) => {
      if (!member || profile === pageProfile() || !hasUnsentWork(profile)) return [];
      const store = new LabStore(new BrowserBackend(profilePrefix(profile)));
      return [[profile, new WorkSync({ store, post, token: member.token })] as const];
    }),
  );
  const send = (): void =>
    syncs.forEach((sync, profile) => {
      // They may have signed out since, and an exchange would bring their work back.
      if (!hasUnsentWork(profile)) return;
      sync.exchange().then(
        () => {
          syncs.delete(profile);
          noteUnsentWork(profile, false);
          onSent?.();
        },
        (error: unknown) => error instanceof RefusedByServer && syncs.delete(profile),
      );
    });
  send();
  const timer = setInterval(send, retryEvery);
  return () => clearInterval(timer);
}
