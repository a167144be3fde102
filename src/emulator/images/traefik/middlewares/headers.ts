import { changeHeaders, patternOf, text, type Call, type Middleware } from '../handler.ts';
import type { Options } from '../options.ts';

type Header = readonly [name: string, value: string];

const present = (all: readonly Header[]): Header[] => all.filter(([, value]) => value !== '');

function securityHeaders(options: Options, { request }: Call): Header[] {
  const when = (flag: string, value: string): string => (options.flag(flag) ? value : '');
  const seconds = options.number('stsSeconds');
  const isStrict =
    seconds > 0 && (request.tls !== undefined || options.flag('forceSTSHeader')) && !options.flag('isDevelopment');
  const strict = `max-age=${seconds}${when('stsIncludeSubdomains', '; includeSubDomains')}${when('stsPreload', '; preload')}`;
  return present([
    ['strict-transport-security', isStrict ? strict : ''],
    ['x-frame-options', options.text('customFrameOptionsValue') || when('frameDeny', 'DENY')],
    ['x-content-type-options', when('contentTypeNosniff', 'nosniff')],
    ['x-xss-protection', options.text('customBrowserXSSValue') || when('browserXssFilter', '1; mode=block')],
    ['content-security-policy', options.text('contentSecurityPolicy')],
    ['content-security-policy-report-only', options.text('contentSecurityPolicyReportOnly')],
    ['referrer-policy', options.text('referrerPolicy')],
    ['feature-policy', options.text('featurePolicy')],
    ['permissions-policy', options.text('permissionsPolicy')],
  ]);
}

function isHostAllowed(options: Options, { request }: Call): boolean {
  const allowed = options.list('allowedHosts').map((name) => name.toLowerCase());
  const host = [...options.list('hostsProxyHeaders'), 'host']
    .map((name) => request.headers[name.toLowerCase()])
    .find(Boolean);
  return allowed.length === 0 || options.flag('isDevelopment') || allowed.includes(host?.toLowerCase() ?? '');
}

/** The `headers` middleware: custom headers, security headers and CORS. */
export function headers(options: Options): Middleware {
  const origins = options.list('accessControlAllowOriginListRegex').map((source) => patternOf(source));
  const hasCors = options.names.some((name) => /^(accessControl|addVaryHeader)/.test(name));
  const joined = (name: string): string => options.list(name).join(',');
  return function* (call, next) {
    if (!isHostAllowed(options, call)) return text(500, 'Bad Host\n', { 'x-content-type-options': 'nosniff' });
    const { method, headers: asked } = call.request;
    const origin = asked['origin'] ?? '';
    const listed = options.list('accessControlAllowOriginList').find((each) => each === '*' || each === origin);
    const cors = present([
      ['access-control-allow-credentials', options.flag('accessControlAllowCredentials') ? 'true' : ''],
      ['access-control-allow-origin', listed ?? (origins.some((pattern) => pattern.test(origin)) ? origin : '')],
    ]);
    if (hasCors && method === 'OPTIONS' && origin !== '' && asked['access-control-request-method'])
      return changeHeaders({ status: 200, headers: {} }, [
        ...cors,
        ['access-control-allow-headers', joined('accessControlAllowHeaders')],
        ['access-control-allow-methods', joined('accessControlAllowMethods')],
        ['access-control-max-age', String(options.number('accessControlMaxAge'))],
      ]);
    const request = changeHeaders(call.request, options.values('customRequestHeaders'));
    const response = yield* next({ ...call, request });
    const vary = [...new Set([response.headers['vary'], 'Origin'])].filter(Boolean).join(',');
    return changeHeaders(response, [
      ...options.values('customResponseHeaders'),
      ...cors,
      ...present([
        ['access-control-expose-headers', joined('accessControlExposeHeaders')],
        ['vary', options.flag('addVaryHeader') ? vary : ''],
      ]),
      ...securityHeaders(options, call),
    ]);
  };
}
