import type { Availability } from '../types.ts';
import { servicesIn } from './selection.ts';

/** The requests to the ports of some services. */
export function requestsOf(services: readonly Availability[]): { asked: number; lost: number } {
  const ports = services.flatMap((each) => each.ports);
  return {
    asked: ports.reduce((sum, { asked }) => sum + asked, 0),
    lost: ports.reduce((sum, { lost }) => sum + lost, 0),
  };
}

/** The requests to the services that lost any, so that the numbers match the findings'. If none did, all requests. */
export function failuresOf(services: readonly Availability[]): { asked: number; lost: number; services: string } {
  const affected = services.filter((each) => requestsOf([each]).lost > 0);
  return { ...requestsOf(affected.length > 0 ? affected : services), services: servicesIn(affected) };
}
