import { lazy, type Chance, type Co } from '../../sim/index.ts';
import { Handle, type Owner, type Stream } from './open-file.ts';
import { Errno } from '../errno.ts';
import type { OpenFile } from './file-types.ts';

interface Behaviour {
  /** Returns at most `max` characters. */
  read: (max: number, chance: Chance) => Co<string>;
  /** Throws if writing fails. */
  write?: () => void;
}

/** The most characters that one read of /dev/zero returns. */
const ZEROS = 2 ** 20;

function* zeros(max: number): Co<string> {
  return '\0'.repeat(Math.min(max, ZEROS));
}

export const noisePart = () => import('./noise.ts');
const noise = lazy(noisePart, 'noise');

/** The devices of /dev except terminals and names of open files. */
export const devices: Readonly<Record<string, Behaviour>> = {
  null: { read: () => zeros(0) },
  zero: { read: zeros },
  full: {
    read: zeros,
    write: () => {
      throw new Errno('ENOSPC');
    },
  },
  random: { read: noise },
  urandom: { read: noise },
};

function* writeTo({ write }: (typeof devices)[string]): Co<void> {
  write?.();
}

/** Opens a device. Throws ENXIO for an unknown one. */
export function openDevice(name: string, chance: Chance, owner?: Owner): OpenFile {
  const behaviour = devices[name];
  if (!behaviour) throw new Errno('ENXIO');
  const stream: Stream = {
    kind: 'device',
    name: `/dev/${name}`,
    handles: 0,
    read: (max) => behaviour.read(max, chance),
    write: () => writeTo(behaviour),
    release: () => undefined,
  };
  return new Handle(stream, owner);
}
