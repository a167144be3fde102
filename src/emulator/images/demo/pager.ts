import type { Program } from '../../host/index.ts';
import { untilSignal } from '../shared/daemon.ts';

interface Notification {
  readonly alerts: readonly { readonly status: string; readonly labels: { readonly alertname: string } }[];
}

/** A line such as `FIRING NodeDown` for each alert in the body of a webhook; undefined for any other body. */
function linesOf(body: unknown): string[] | undefined {
  try {
    const { alerts } = (typeof body === 'string' ? JSON.parse(body) : body) as Notification;
    return alerts.map(({ status, labels }) => `${status.toUpperCase()} ${labels.alertname}\n`);
  } catch {
    return undefined;
  }
}

/** Stands in for a team's chat: it takes Alertmanager's webhooks on port 80, and lists the last 100 alerts. */
export const pager: Program = function* (self) {
  let messages: readonly string[] = [];
  const headers = { 'content-type': 'text/plain' };
  self.serve(80, function* ({ method, body }) {
    if (method !== 'POST') return { status: 200, headers, body: messages.join('') || 'No messages\n' };
    const lines = linesOf(body);
    if (!lines) return { status: 400, headers, body: 'not a notification\n' };
    messages = [...messages, ...lines].slice(-100);
    return { status: 200, headers, body: 'ok\n' };
  });
  yield* untilSignal(self);
  return 0;
};
