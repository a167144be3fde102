import type { ProxyRule } from '../../net/index.ts';
import { all, descendants, find, type Block } from './config.ts';
import { originOf, targetOf, type Configuration } from './sites.ts';

/** The locations as a proxy's rules, by their blocks. There are none unless nginx passes some requests on. */
export function proxyRulesOf({ sites, upstreams }: Configuration): Map<Block, ProxyRule> {
  const rules = new Map<Block, ProxyRule>();
  for (const {
    names,
    ports,
    blocks: [own = []],
  } of sites) {
    const server = sites.length === 1 ? '' : `${names.find((name) => name !== '_') ?? ''}:${ports.join()} `;
    for (const { args, block = [] } of all('location', descendants(own))) {
      const url = find('proxy_pass', block)?.args[0];
      rules.set(block, {
        id: String(rules.size),
        match: `${server}location ${args.join(' ')}`,
        destination: url && (targetOf(url) || url),
        servers: url === undefined ? [] : upstreams.get(originOf(url))?.servers,
      });
    }
  }
  return [...rules.values()].some(({ destination }) => destination) ? rules : new Map<Block, ProxyRule>();
}
