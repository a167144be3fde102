import { opening, type Exchange } from '../../emulator/net/index.ts';
import type { Cluster } from '../cluster.ts';
import type { VisitStop } from '../view/view.ts';
import type { Reply } from './site-client.ts';
import { stopsAlong } from './visit-stops.ts';

/**
 * What a digest hashes in place of a visit's stops. It takes any request with the same outcome for the visit's own, so
 * it's wrong when visits overlap, and nothing shows it. Stored digests depend on it until `emulatorVersion` is raised.
 *
 * @param meanwhile the requests that programs made during the visit
 */
export function digestedStops(cluster: Cluster, reply: Reply, meanwhile: readonly Exchange[]): VisitStop[] {
  const { server, response, failure } = reply;
  const isAlike = ({ from, fault, status, answer }: Exchange): boolean =>
    from === server &&
    (fault
      ? failure !== undefined
      : response !== undefined && status === response.status && answer === opening(response));
  return stopsAlong(cluster, reply, meanwhile.findLast(isAlike));
}
