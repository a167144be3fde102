import type { Signal } from './process/signals.ts';
import type { FileSystem } from './types.ts';

export type HostEvent =
  /** A file was written, or its owner or mode changed, or it was removed. */
  | {
      readonly kind: 'write';
      readonly files: FileSystem;
      readonly path: string;
      readonly change: 'written' | 'access' | 'removed';
    }
  /** A program sends a request to a Unix socket. */
  | { readonly kind: 'socket'; readonly host: string; readonly path: string }
  /** About `stacks`: the value at this path of a stack file uses a variable that is unset and has no default. */
  | { readonly kind: 'unset-variable'; readonly about: string; readonly name: string; readonly path: string }
  /** About `stacks`: a stack file publishes a port on one address only. */
  | {
      readonly kind: 'ignored-address';
      readonly about: string;
      readonly address: string;
      readonly port: number | undefined;
    }
  /** About a host: whether one of its units is to start at boot. */
  | { readonly kind: 'unit'; readonly about: string; readonly id: string; readonly enabled: boolean }
  /** The first process of this container got a signal. */
  | { readonly kind: 'signal'; readonly about: string; readonly signal: Signal };
