export { attempting } from './attempt.ts';
export { CAUSE, causeOf, newTag, setCause, withCause } from './cause.ts';
export * from './http.ts';
export * from './types.ts';
export * from './fabric.ts';
export { answer, exchange, failed, serveHttp } from './connection.ts';
export { NO_NEIGHBOUR } from './namespace.ts';
export { isOutside, noPage, outsideAddress } from './outside.ts';
export { HELLO, withTls, type Certified } from './tls.ts';
export { ProxyTable, type ProxyRule } from './proxy-table.ts';
export { RoundRobin } from './round-robin.ts';
export { addressNumber, inNetwork, macFrom } from './address.ts';
export {
  builtInChains,
  newChain,
  newTable,
  type Chain,
  type Netfilter,
  type Table,
  type TableName,
} from './netfilter.ts';
export { payloadOf } from './payload.ts';
export { Rule, type Condition, type Counter, type Header } from './rule.ts';
export { hasRuleAgainst, headerSizes, isFirewalled, overheadOf, reversed } from './trip.ts';
export type * from './trace-events.ts';
