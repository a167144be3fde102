import type { ServerPattern } from '../shared/server-pattern.ts';
import { BadSyntax, parseExpression, type Functions, type Predicate } from './expression.ts';
import { hostOf, inContext, pathOf, patternOf, rangeOf, type Call } from './handler.ts';
import { BadOption } from './options.ts';

/* The matchers in the rules of routers, which differ between Traefik's major versions. */

export type Match = Predicate<Call>;
type Matcher = Functions<Call>[string];

const queryValues = ({ request }: Call, name: string): string[] =>
  (request.target.split('?')[1] ?? '')
    .split('&')
    .flatMap((pair) => (pair.split('=')[0] === name ? [pair.slice(name.length + 1)] : []));

const headerOf = ({ request }: Call, name: string): string | undefined => request.headers[name.toLowerCase()];

const host: Matcher = (names) => (call) => names.some((name) => name.toLowerCase() === hostOf(call.request));
const method: Matcher = (names) => (call) => names.some((name) => name.toUpperCase() === call.request.method);

const header: Matcher =
  ([name = '', value]) =>
  (call) =>
    headerOf(call, name) === value;

const headerRegexp: Matcher = ([name = '', source = '']) => {
  const pattern = patternOf(source);
  return (call) => headerOf(call, name) !== undefined && pattern.test(headerOf(call, name) ?? '');
};

const clientIp =
  (context: string): Matcher =>
  (ranges) => {
    const range = inContext(context, () => rangeOf(ranges));
    return ({ from }) => range(from);
  };

/** Compiles a template of Traefik 1 and 2: literal text with `{name}` or `{name:regexp}` in it. */
function template(text: string, variable: string, end: string, ignoreCase = false): ServerPattern {
  const source = text.replace(/\{[^:}]*:?((?:[^{}]|\{[^}]*\})*)\}|[^\w/]/g, (token, inner?: string) =>
    inner === undefined ? `\\${token}` : `(?:${inner || variable})`,
  );
  return patternOf(`^${source}${end}`, ignoreCase);
}

const pathTemplates =
  (end: string): Matcher =>
  (paths) => {
    const relative = paths.find((path) => !path.startsWith('/'));
    if (relative !== undefined) throw new BadOption(`mux: path must start with a slash, got "${relative}"`);
    const patterns = paths.map((path) => template(path, '[^/]+', end));
    return ({ request }) => patterns.some((pattern) => pattern.test(pathOf(request)));
  };

const version2: Functions<Call> = {
  Host: host,
  HostHeader: host,
  HostRegexp: (names) => {
    const patterns = names.map((name) => template(name, '[^.]+', '$', true));
    return ({ request }) => patterns.some((pattern) => pattern.test(hostOf(request)));
  },
  Path: pathTemplates('$'),
  PathPrefix: pathTemplates(''),
  Method: method,
  ClientIP: clientIp('could not initialize IP Checker for "ClientIP" matcher'),
  Headers: header,
  HeadersRegexp: headerRegexp,
  Query: (pairs) => (call) =>
    pairs.every((pair) => {
      const [name = '', value = ''] = pair.split('=');
      return queryValues(call, name).some((each) => value === '' || each === value);
    }),
};

const version1: Functions<Call> = { ...version2, PathStrip: pathTemplates('$'), PathPrefixStrip: pathTemplates('') };

function absolute(path = ''): string {
  if (!path.startsWith('/')) throw new BadOption(`path "${path}" does not start with a '/'`);
  return path;
}

const regexpOver =
  (name: string, part: typeof hostOf): Matcher =>
  ([source = '']) => {
    const pattern = inContext(`compiling ${name} matcher`, () => patternOf(source));
    return ({ request }) => pattern.test(part(request));
  };

/** The matchers of Traefik 3, with the numbers of arguments that they take. */
const counted: Readonly<Record<string, readonly [Matcher, ...counts: number[]]>> = {
  Host: [host, 1],
  HostRegexp: [regexpOver('HostRegexp', hostOf), 1],
  Path: [
    ([path]) => {
      const whole = absolute(path);
      return ({ request }) => pathOf(request) === whole;
    },
    1,
  ],
  PathPrefix: [
    ([path]) => {
      const prefix = absolute(path);
      return ({ request }) => pathOf(request).startsWith(prefix);
    },
    1,
  ],
  PathRegexp: [regexpOver('PathRegexp', pathOf), 1],
  Method: [method, 1],
  ClientIP: [clientIp('initializing IP checker for ClientIP matcher'), 1],
  Header: [header, 2],
  HeaderRegexp: [headerRegexp, 2],
  Query: [
    ([name = '', value = '']) =>
      (call) =>
        queryValues(call, name).includes(value),
    1,
    2,
  ],
  QueryRegexp: [
    ([name = '', source = '^$']) => {
      const pattern = patternOf(source);
      return (call) => queryValues(call, name).some((value) => pattern.test(value));
    },
    1,
    2,
  ],
};

const version3: Functions<Call> = Object.fromEntries(
  Object.entries(counted).map(([name, [matcher, ...counts]]): [string, Matcher] => [
    name,
    (values) =>
      inContext(`error while adding rule ${name}`, () => {
        if (counts.includes(values.length)) return matcher(values);
        throw new BadOption(
          `unexpected number of parameters; got ${values.length}, expected one of [${counts.join(' ')}]`,
        );
      }),
  ]),
);

/** `Host:a.example,b.example;PathPrefixStrip:/api`. */
function parseVersion1(rule: string): Match {
  const all = rule
    .split(';')
    .filter((part) => part.trim() !== '')
    .map((part) => {
      const [, name = '', values = ''] = /^\s*(\w*)\s*:?(.*)$/s.exec(part) ?? [];
      const [, matcher] = Object.entries(version1).find(([own]) => own.toLowerCase() === name.toLowerCase()) ?? [];
      if (!matcher) throw new BadOption(`the rule ${part.trim()} is not emulated by Swarmbox`);
      return matcher(values.split(',').map((value) => value.trim()));
    });
  return (call) => all.every((match) => match(call));
}

/** Parses a router's rule. Throws BadOption. @param syntax `v1`, `v2` or `v3` */
export function parseRule(rule: string, syntax: string): Match {
  if (syntax === 'v1') return parseVersion1(rule);
  try {
    return parseExpression(rule, syntax === 'v2' ? version2 : version3);
  } catch (error) {
    if (error instanceof BadSyntax) throw new BadOption(`error while parsing rule ${rule}: ${error.message}`);
    if (error instanceof BadOption && syntax !== 'v2')
      throw new BadOption(`error while adding rule ${rule}: ${error.message}`);
    throw error;
  }
}
