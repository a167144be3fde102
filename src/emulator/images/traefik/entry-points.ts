import { decode, entry } from './decode.ts';
import { staticOptions } from './known-options.ts';
import type { Options } from './options.ts';
import type { Settings } from './settings.ts';

/** A port that Traefik listens on. */
export interface EntryPoint {
  readonly name: string;
  readonly address: string;
  /** Undefined if the address has none. */
  readonly port: number | undefined;
  /** Whether it serves the routers that name no entry points. */
  readonly isDefault: boolean;
  readonly options: Options;
}

/** The entry point of Traefik's own API and `/ping`. */
export const INTERNAL = 'traefik';

const listeningAt = (name: string, address: string): [string, Options][] =>
  decode([entry(`entryPoints.${name}.address`, address)], staticOptions, 300).sections('entryPoints');

export const isUdp = ({ address }: Pick<EntryPoint, 'address'>): boolean => /\/udp$/i.test(address);

/** The configured entry points, and those that Traefik adds by itself. */
export function entryPointsOf({ options }: Settings): EntryPoint[] {
  const all = options.sections('entryPoints');
  if (all.length === 0) all.push(...listeningAt('http', ':80'));
  const pings = options.has('ping') && !options.flag('ping.manualRouting');
  const needsInternal = options.flag('api.insecure') || (pings && options.text('ping.entryPoint') === INTERNAL);
  if (needsInternal && all.every(([name]) => name !== INTERNAL)) all.push(...listeningAt(INTERNAL, ':8080'));
  const hasDefaults = all.some(([, own]) => own.flag('asDefault'));
  return all.map(([name, own]) => {
    const address = own.text('address');
    const port = /:(\d+)(\/\w+)?$/.exec(address)?.[1];
    return {
      name,
      address,
      port: port === undefined ? undefined : Number(port),
      isDefault: !isUdp({ address }) && (hasDefaults ? own.flag('asDefault') : name !== INTERNAL),
      options: own,
    };
  });
}
