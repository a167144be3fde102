/** The values that the fields of a service's spec can have. */
export const allowedValues = {
  failureAction: ['pause', 'continue', 'rollback'],
  order: ['stop-first', 'start-first'],
  restartCondition: ['any', 'on-failure', 'none'],
  mode: ['replicated', 'global', 'replicated-job', 'global-job'],
  endpointMode: ['vip', 'dnsrr'],
  publishMode: ['ingress', 'host'],
  protocol: ['tcp', 'udp', 'sctp'],
  mountType: ['volume', 'bind', 'tmpfs', 'npipe', 'cluster'],
  propagation: ['rprivate', 'private', 'rslave', 'slave', 'rshared', 'shared'],
} as const;
