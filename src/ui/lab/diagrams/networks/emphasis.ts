import type { NetworksDetails } from '../../../../lab/details/networks.ts';
import type { Annotation, Picture, Tone } from '../../map/model/picture.ts';
import type { Workload } from '../../map/model/workloads.ts';
import type { Scene } from '../diagram.ts';
import type { NetworkTopic, Topic } from './topics.ts';
import type { Words } from './words.ts';

export interface NetworkScene extends Scene<NetworksDetails> {
  /** The networks that are drawn. */
  readonly bands: readonly NetworkTopic[];
  readonly chosen: readonly Topic[];
  /** Whether the way in from outside is drawn: the hosts' ports and the routing mesh. */
  readonly hasPorts: boolean;
  readonly w: Words;
}

/** What a topic, a request or a lookup lays over the hosts. It can't take anything away from them. */
export interface Emphasis extends Pick<Picture, 'below' | 'links' | 'sentence' | 'question' | 'event'> {
  /** The names of the networks that stand out. */
  readonly networks: readonly (string | undefined)[];
  readonly annotate: (workload: Workload) => Annotation;
  /** The port that a request came to, whether it's open or not. */
  readonly dialed?:
    | { readonly host: string; readonly port: number; readonly tone: Tone; readonly isBlocked: boolean }
    | undefined;
}

/** Otherwise it's about published ports, which learners meet long before networks. */
export const isAboutNetworks = ({ chosen }: NetworkScene): boolean => chosen.some(({ is }) => is === 'network');

export const meshOf = ({ bands }: NetworkScene): string | undefined =>
  bands.find(({ overlay }) => overlay?.ingress)?.name;

/** Whether a container is on a network. */
export const isAttached = (
  { container, look }: Workload,
  network: string,
  { details }: Scene<NetworksDetails>,
): boolean =>
  container !== undefined &&
  (look === 'new' || look === 'old') &&
  network in (details?.containers[container.id]?.interfaces ?? container.networks);

/** Whether a host's firewall has a rule against a port. That may not stop what Docker forwards. */
export const isDenied = (host: string, port: number, { details }: NetworkScene): boolean =>
  details?.denied[host]?.includes(port) ?? false;

/** Whether a rule in `DOCKER-USER` closes a published port on a host. */
export const isBlocked = (host: string, port: number, { details }: NetworkScene): boolean =>
  details?.blocked[host]?.includes(port) ?? false;
