/** One of a lab's objects, which the terminal, a lesson's text and the picture can all point at. */
export interface Thing {
  readonly kind: 'task' | 'container' | 'service' | 'node' | 'network' | 'volume' | 'secret' | 'config';
  /** The whole ID of a task or a standalone container, since those share names with their predecessors. Otherwise the name. */
  readonly key: string;
  /** Each host has its own volumes. Without one, it stands for those of that name on all hosts. */
  readonly host?: string | undefined;
}

export const isSameThing = (one: Thing | undefined, other: Thing | undefined): boolean =>
  one !== undefined &&
  one.kind === other?.kind &&
  one.key === other.key &&
  (one.host ?? other.host) === (other.host ?? one.host);
