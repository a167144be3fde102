import type { Block, Directive } from './config.ts';
import { page, type Reply } from './pages.ts';
import { conditionOf } from './patterns.ts';
import type { Visit } from './variables.ts';

/* Runs `return`, `rewrite`, `set`, `if` and `break` in their order (models ngx_http_rewrite_module). */

/** An answer, or whether to look for a location again. Undefined if the directives have run to their end. */
type RewriteResult = Reply | 'last' | 'break' | undefined;

function holds(visit: Visit, directive: Directive): boolean {
  const [first = '', operator, operand = ''] = conditionOf(directive) ?? [];
  if (operator === undefined) return !['', '0'].includes(visit.expand(first));
  if (!first.startsWith('$')) {
    const { files } = visit.self.space;
    const path = visit.expand(operator);
    const stat = files.exists(path) ? files.stat(path) : undefined;
    const isThere = {
      f: stat?.kind === 'file',
      d: stat?.kind === 'directory',
      e: stat !== undefined,
      x: ((stat?.mode ?? 0) & 0o100) !== 0,
    }[first.slice(-1)];
    return isThere !== first.startsWith('!');
  }
  const value = visit.expand(first);
  const isSame = operator.endsWith('=')
    ? value === visit.expand(operand)
    : visit.matches(operand, operator.endsWith('*'), value);
  return isSame !== operator.startsWith('!');
}

function returned(visit: Visit, [first = '', second = '']: readonly string[]): Reply {
  const [status, template] = /^\d+$/.test(first) ? [Number(first), second] : [302, first];
  const text = visit.expand(template);
  if ([301, 302, 303, 307, 308].includes(status)) return page(status, undefined, { location: text });
  if (template === '' && status >= 400) return page(status);
  return {
    response: { status, headers: { 'content-type': visit.setting('default_type') ?? 'text/plain' }, body: text },
  };
}

function rewritten(visit: Visit, [source = '', replacement = '', flag]: readonly string[]): RewriteResult {
  if (!visit.matches(source, false, visit.uri)) return undefined;
  const [, uri = '', own = ''] = /^([^?]*)\??(.*?)\??$/s.exec(visit.expand(replacement)) ?? [];
  const args = [own, replacement.endsWith('?') ? '' : visit.args].filter(Boolean).join('&');
  if (flag === 'permanent' || flag === 'redirect' || /^(https?:\/\/|\$scheme)/.test(replacement))
    return page(flag === 'permanent' ? 301 : 302, undefined, { location: uri + (args && `?${args}`) });
  visit.uri = uri;
  visit.args = args;
  visit.isInternal = true;
  return flag as RewriteResult;
}

/** @param inLocation whether the block of an `if` that holds takes over from the location */
export function runRewrites(visit: Visit, block: Block, inLocation: boolean): RewriteResult {
  for (const directive of block) {
    const { name, args, block: inner = [] } = directive;
    let outcome: RewriteResult;
    if (name === 'return') outcome = returned(visit, args);
    else if (name === 'rewrite') outcome = rewritten(visit, args);
    else if (name === 'break') outcome = 'break';
    else if (name === 'set') visit.set(args[0]?.slice(1) ?? '', visit.expand(args[1] ?? ''));
    else if (name === 'if' && holds(visit, directive)) {
      if (inLocation) visit.blocks = [inner, ...visit.blocks.slice(visit.blocks.indexOf(block))];
      outcome = runRewrites(visit, inner, false);
    }
    if (outcome !== undefined) return outcome;
  }
  return undefined;
}
