import { parseRange } from '../shared/address-ranges.ts';
import { BadConfiguration, descendants, type Directive } from './config.ts';
import { meaningsOf, type KnownDirective } from './directives.ts';
import { conditionOf, patternOf } from './patterns.ts';
import { supportOfVariable, variablesIn } from './variables.ts';

/* Checks directives and their parameters as nginx does, and finds those that are not emulated. */

/** Something in a directive that is not emulated. */
export interface Unsupported {
  /** `the directive "gzip" in /etc/nginx/nginx.conf:7`. */
  readonly what: string;
  /** Whether requests must not pass without it. */
  readonly blocks: boolean;
  /** Whether it would produce the response, so that a stand-in answers instead. */
  readonly hasStandIn?: boolean;
}

/** The sentence about it, for the log and for the requests that depend on it. */
export function notEmulated({ what, blocks, hasStandIn }: Unsupported): string {
  const effect = hasStandIn ? ', so a stand-in answers in its place' : ' and has no effect';
  return `nginx: ${what} is not emulated by Swarmbox${blocks ? ', so requests that depend on it are refused' : effect}\n`;
}

/** The parameters of a directive that are emulated or have no effect in a lab, and those that are reported. */
interface Parameters {
  /** How many arguments come before them. */
  readonly after: number;
  readonly accepted: RegExp;
  readonly reported?: RegExp;
  readonly blocking?: RegExp;
}

/** By name; `server` is the one in an upstream. */
const parameters: Readonly<Record<string, Parameters>> = {
  listen: {
    after: 1,
    accepted:
      /^(ssl|default(_server)?|http2|spdy|bind|deferred|reuseport|(backlog|rcvbuf|sndbuf|fastopen|ipv6only|so_keepalive)=.+)$/,
    reported: /^quic$/,
    blocking: /^proxy_protocol$/,
  },
  server: {
    after: 1,
    accepted: /^(backup|down|weight=[1-9]\d*)$/,
    reported: /^(resolve|(max_fails|fail_timeout|max_conns|service)=.+)$/,
  },
  rewrite: { after: 2, accepted: /^(last|break|redirect|permanent)$/ },
  add_header: { after: 2, accepted: /^always$/ },
  access_log: { after: 2, accepted: /^(buffer|flush)=/, reported: /^(gzip|if=)/ },
  error_log: { after: 1, accepted: /^(debug\w*|info|notice|warn|error)$/, reported: /^(crit|alert|emerg)$/ },
  resolver: { after: 0, accepted: /^(127\.0\.0\.11(:53)?|ipv6=.*|ipv4=on|valid=(\d+[smhd]?)+)$/, reported: /./ },
  proxy_redirect: { after: 0, accepted: /^(off|default)$/, reported: /^/ },
  satisfy: { after: 0, accepted: /^(all|any)$/ },
  log_format: { after: 1, accepted: /^(?!escape=)/, reported: /./ },
};

/** The files that the image links to the container's output. */
const STANDARD_LOG =
  /^(off|stderr|\/dev\/std(out|err)|\/proc\/(self|1)\/fd\/[12]|\/var\/log\/nginx\/(access|error)\.log)$/;

/** The contexts that blocks open. The contents of other blocks are not directives, or are not emulated as a whole. */
const opened: Readonly<Record<string, string>> = {
  events: 'e',
  http: 'h',
  server: 's',
  location: 'l',
  upstream: 'u',
  limit_except: 'x',
};

const failure = (message: string, { place }: Directive): BadConfiguration =>
  new BadConfiguration(`${message} in ${place}`);

function checkForm(directive: Directive, { counts, isBlock }: KnownDirective): void {
  const { name, args, block } = directive;
  if (block && !isBlock) throw failure(`directive "${name}" is not terminated by ";"`, directive);
  if (!block && isBlock) throw failure(`directive "${name}" has no opening "{"`, directive);
  const fits = counts.endsWith('+')
    ? args.length >= parseInt(counts, 10)
    : Array.from(counts.replace('flag', '1'), Number).includes(args.length);
  if (!fits) throw failure(`invalid number of arguments in "${name}" directive`, directive);
  if (counts === 'flag' && !/^(on|off)$/i.test(args[0] ?? ''))
    throw failure(`invalid value "${args[0] ?? ''}" in "${name}" directive, it must be "on" or "off"`, directive);
}

/** Checks the values that nginx itself checks when it starts. */
function checkValues(directive: Directive): void {
  const { name, args } = directive;
  const [first = '', second] = args;
  if ((name === 'allow' || name === 'deny') && !/^(all|unix:)$/.test(first) && !parseRange(first))
    throw failure(`invalid parameter "${first}"`, directive);
  if (name === 'proxy_pass' && !/^https?:\/\/|\$/.test(first)) throw failure('invalid URL prefix', directive);
  if (name === 'return' && !/^\d{1,3}$/.test(first) && (second !== undefined || !/^(https?:\/\/|\$scheme)/.test(first)))
    throw failure(`invalid return code "${first}"`, directive);
  if (name === 'client_max_body_size' && !/^\d+[kmg]?$/i.test(first))
    throw failure(`"${name}" directive invalid value`, directive);
  if (name === 'location' && second !== undefined && !/^(=|\^~|~\*?)$/.test(first))
    throw failure(`invalid location modifier "${first}"`, directive);
  if (name === 'if' && !conditionOf(directive)) throw failure(`invalid condition "${first}"`, directive);
}

/** The regular expressions in a directive. */
function patternsIn(directive: Directive): string[] {
  const { name, args, block = [] } = directive;
  const marked = (words: readonly string[]): string[] => words.flatMap((word) => /^~\*?(.+)$/s.exec(word)?.[1] ?? []);
  if (name === 'rewrite') return args.slice(0, 1);
  if (name === 'location') return marked([args.join('')]);
  if (name === 'server_name') return marked(args);
  if (name === 'map') return marked(block.map((row) => row.name));
  const [, operator = '', operand = ''] = (name === 'if' ? conditionOf(directive) : undefined) ?? [];
  return operator.includes('~') ? [operand] : [];
}

/** The arguments in which nginx replaces variables. */
function templatesIn(directive: Directive): readonly string[] {
  const { name, args, block = [] } = directive;
  if (name === 'location' || name === 'server_name') return [];
  if (name === 'map') return [args[0] ?? '', ...block.flatMap((row) => row.args)];
  const patterns = patternsIn(directive);
  return (name === 'if' ? (conditionOf(directive) ?? []) : args).filter((word) => !patterns.includes(word));
}

class Checker {
  readonly unsupported = new Map<Directive, Unsupported[]>();
  readonly #minor: number;
  /** Whether modules are loaded, which may add any directives and variables. */
  readonly #hasModules: boolean;
  /** The variables that the configuration defines, and whether they are emulated. */
  readonly #variables = new Map<string, boolean>();

  constructor(directives: readonly Directive[], version: string) {
    this.#minor = Number(version.split('.')[1]);
    this.#hasModules = directives.some(({ name }) => name === 'load_module');
    for (const directive of descendants(directives)) {
      const { name, args } = directive;
      const define = (word: string | undefined, isEmulated: boolean): unknown =>
        this.#variables.set(word?.slice(1) ?? '', isEmulated);
      if (name === 'set' || name === 'auth_request_set') define(args[0], name === 'set');
      if (name === 'map' || name === 'geo' || name === 'split_clients') define(args.at(-1), name === 'map');
      for (const source of patternsIn(directive))
        for (const group of patternOf(source, false, directive).names) this.#variables.set(group, true);
    }
  }

  checkBlock(directives: readonly Directive[], context: string): void {
    const seen = new Set<string>();
    for (const directive of directives) {
      const { name, args, block = [] } = directive;
      const meanings = meaningsOf(name, this.#minor);
      if (meanings.length === 0 && !this.#hasModules) throw failure(`unknown directive "${name}"`, directive);
      if (meanings.length === 0) {
        this.#report(directive, `the directive "${name}"`, !/^(brotli|zstd|otel)/.test(name));
        continue;
      }
      const known = meanings.find(({ contexts }) => contexts.includes(context));
      if (!known) throw failure(`"${name}" directive is not allowed here`, directive);
      checkForm(directive, known);
      if (seen.has(name) && !known.repeats) throw failure(`"${name}" directive is duplicate`, directive);
      seen.add(name);
      if (known.support === 'emulated') this.#checkArguments(directive);
      else if (known.support !== 'no effect' && args.join(' ') !== (known.harmlessValue ?? NaN))
        this.#report(
          directive,
          `the directive "${name}"`,
          known.support === 'blocks requests',
          known.support === 'stand-in',
        );
      const inner = name === 'if' ? (context === 's' ? 'i' : 'f') : opened[name];
      if (inner !== undefined) this.checkBlock(block, inner);
    }
  }

  #checkArguments(directive: Directive): void {
    const { name, args } = directive;
    const [first = ''] = args;
    checkValues(directive);
    const own = parameters[name];
    for (const word of own ? args.slice(own.after) : []) {
      if (own?.accepted.test(word)) continue;
      const blocks = own?.blocking?.test(word) === true;
      if (!blocks && !own?.reported?.test(word)) throw failure(`invalid parameter "${word}"`, directive);
      this.#report(directive, `the parameter "${word}" of "${name}"`, blocks);
    }
    if (name.endsWith('_log') && !STANDARD_LOG.test(first)) this.#report(directive, `logging to "${first}"`, false);
    if (/^(https?:\/\/)?unix:/.test(first) && name !== 'allow' && name !== 'deny')
      this.#report(directive, `the socket "${first}"`, name === 'proxy_pass');
    if (name === 'map' && directive.block?.some((row) => row.name === 'hostnames'))
      this.#report(directive, 'the parameter "hostnames" of "map"', true);
    for (const variable of templatesIn(directive).flatMap(variablesIn)) {
      const isEmulated = this.#variables.get(variable) ?? supportOfVariable(variable);
      if (isEmulated === undefined && !this.#hasModules) throw new BadConfiguration(`unknown "${variable}" variable`);
      // A condition may be what keeps clients out.
      if (isEmulated !== true) this.#report(directive, `the variable $${variable}`, name === 'if');
    }
  }

  #report(directive: Directive, what: string, blocks: boolean, hasStandIn = false): void {
    const earlier = this.unsupported.get(directive) ?? [];
    this.unsupported.set(directive, [...earlier, { what: `${what} in ${directive.place}`, blocks, hasStandIn }]);
  }
}

/** Checks a whole configuration, and returns what is not emulated by directive. Throws BadConfiguration. */
export function check(directives: readonly Directive[], version: string): Map<Directive, Unsupported[]> {
  const checker = new Checker(directives, version);
  checker.checkBlock(directives, 'm');
  return checker.unsupported;
}
