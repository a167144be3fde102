import type { Task } from './objects.ts';

export const logLevels = ['info', 'warning', 'error', 'fatal', 'panic'] as const;

/**
 * Writes a line to dockerd's log. Messages and fields are the real daemon's, and tests/conformance/journals has the
 * recordings that they come from. A field that is undefined is left out.
 */
export type Logger = (
  level: (typeof logLevels)[number],
  message: string,
  fields?: Readonly<Record<string, string | undefined>>,
) => void;

/** A logger that adds fields to each line. */
export const withFields =
  (log: Logger, shared: Readonly<Record<string, string>>): Logger =>
  (level, message, fields) =>
    log(level, message, { ...shared, ...fields });

/** The fields of a node's lines about one of its tasks. */
export const taskFields = ({ id, nodeId, serviceId }: Task): Record<string, string> => ({
  module: 'node/agent/taskmanager',
  'node.id': nodeId,
  'service.id': serviceId,
  'task.id': id,
});
