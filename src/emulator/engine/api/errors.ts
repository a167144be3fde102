import { ApiError } from '../../api/index.ts';
import { Errno } from '../../host/index.ts';
import { NetError } from '../../net/index.ts';
import { SwarmError, type Code } from '../../swarm/control.ts';

/** gRPC code → HTTP status (models moby errdefs). */
const statusOf: Partial<Record<Code, number>> = {
  InvalidArgument: 400,
  FailedPrecondition: 400,
  OutOfRange: 400,
  NotFound: 404,
  AlreadyExists: 409,
  PermissionDenied: 403,
  Unauthenticated: 401,
  Unimplemented: 501,
  Unavailable: 503,
};

/** Turns any emulated failure into an API error; programming errors are rethrown. */
export function toApiError(error: unknown): ApiError {
  if (error instanceof ApiError) return error;
  if (error instanceof SwarmError) return new ApiError(statusOf[error.code] ?? 500, error.text);
  if (error instanceof Errno || error instanceof NetError) return new ApiError(500, error.message);
  throw error;
}
