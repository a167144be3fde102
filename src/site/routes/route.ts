/* A route is a short way through some of a course's lessons. */

export type RouteId = 'core' | 'compose';

/** A lesson whose address has this query leads on along the route. */
export const queryOf = (route: RouteId): string => `?route=${route}`;
