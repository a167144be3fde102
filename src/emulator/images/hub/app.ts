import { signalNamed, type ImageUse, type OwnImage, type Program } from '../../host/index.ts';
import { load } from '../../sim/index.ts';
import type { App } from './app-programs.ts';
import type { Facts } from './facts.ts';
import { portsOf } from './ports.ts';

const code = () => import('./app-programs.ts');

/** A program of an image whose programs are not emulated. */
export const programOf = (app: App): Program =>
  function* (self) {
    const { run } = yield* load(code);
    return yield* run(self, app);
  };

/** Converts the facts about an image to an App. */
export function appOf(
  name: string,
  version: string,
  facts: Facts | undefined,
  use: ImageUse | undefined,
  {
    log = '',
    exit,
    own = {},
  }: { readonly log?: string; readonly exit?: number; readonly own?: OwnImage | undefined } = {},
): App {
  const isStandIn = !facts?.entrypoint && !facts?.cmd;
  const isJob = own.jobs?.includes(use?.labels['com.docker.swarm.service.name'] ?? '');
  return {
    name,
    version,
    ports: own.port === undefined ? portsOf(facts, use) : { http: [own.port].flat(), https: [], other: [], any: false },
    log: own.log ?? log,
    // Most programs do not handle SIGTERM, or report it: then `docker service ps` shows a reason when a health check
    // has stopped them.
    exit: exit ?? (isStandIn ? 143 : 0),
    stop: signalNamed(facts?.stopSignal ?? 'TERM') ?? 'SIGTERM',
    lead: facts?.entrypoint?.length ?? (facts?.cmd ? 0 : 1),
    usual: [...(facts?.entrypoint ?? []), ...(facts?.cmd ?? [])],
    ends: facts?.ends,
    needs: facts?.needs ?? [],
    isStandIn,
    healthCheck: use?.health.slice(1).join(' '),
    isByHand:
      use?.health.length === 0 &&
      Object.keys(own).length === 0 &&
      !Object.keys(use.labels).some((label) => /^com\.docker\.(swarm|compose)\./.test(label)),
    own: isJob ? { ...own, exit: { status: 0 } } : own,
  };
}
