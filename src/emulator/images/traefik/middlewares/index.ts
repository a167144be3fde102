import type { Process } from '../../../host/index.ts';
import type { Middleware } from '../handler.ts';
import type { Options } from '../options.ts';
import { basicAuth, forwardAuth, ipAllowList, ipWhiteList } from './access.ts';
import { headers } from './headers.ts';
import { buffering, inFlightReq, rateLimit, retry } from './limits.ts';
import {
  addPrefix,
  redirectRegex,
  redirectScheme,
  replacePath,
  replacePathRegex,
  stripPrefix,
  stripPrefixRegex,
} from './paths.ts';

/** The emulated middlewares by their type, except for `chain`, which routers.ts resolves. They throw BadOption. */
export const middlewareTypes: Readonly<Record<string, (options: Options, self: Process) => Middleware>> = {
  addPrefix,
  basicAuth,
  buffering,
  forwardAuth,
  headers,
  inFlightReq,
  ipAllowList,
  ipWhiteList,
  rateLimit,
  redirectRegex,
  redirectScheme,
  replacePath,
  replacePathRegex,
  retry,
  stripPrefix,
  stripPrefixRegex,
};
