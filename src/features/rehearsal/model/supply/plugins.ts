import { isAlias, isScalar, visit } from 'yaml';
import { isOneOff } from '../../../../lab/rules/image-names.ts';
import { syntaxOf } from '../parse.ts';
import { resolvedText, type Variables } from '../resolved.ts';

/*
 * Replaces parts of the author's nodes that Docker does not include: drivers of plugins, such as rexray for volumes,
 * file servers and log collectors.
 */

const own = new Set(
  'local overlay bridge host macvlan ipvlan none default nvidia json-file syslog journald gelf fluentd awslogs splunk gcplogs'.split(
    ' ',
  ),
);

/**
 * Replaces drivers of plugins by the daemon's own, and volumes on another server by local ones, since the file's author
 * has both.
 *
 * @returns the changed text, and the names of what was replaced
 */
export function withoutPlugins(
  text: string,
  variables: Variables,
): { readonly text: string; readonly plugins: readonly string[] } {
  const { document } = syntaxOf(text);
  const plugins = new Set<string>();
  if (document.errors.length > 0) return { text, plugins: [] };
  const resolved = (node: unknown): unknown => {
    const target: unknown = isAlias(node) ? node.resolve(document)?.toJSON() : node;
    return typeof target === 'string' ? resolvedText(target, variables) : target;
  };
  visit(document, {
    Map(_, map, path) {
      const keys = path.flatMap((each) => ('key' in each && isScalar(each.key) ? [String(each.key.value)] : []));
      if (keys.length > 2 && /^(environment|labels|args|options)$/.test(keys.at(-1) ?? '')) return;
      const mounted = resolved(map.getIn(['driver_opts', 'type']));
      if (typeof mounted === 'string' && /^(nfs|cifs|smb)/.test(mounted)) {
        plugins.add(`${mounted} server`);
        map.delete('driver_opts');
        return;
      }
      const driver = resolved(map.get('driver'));
      const [collector] = (typeof driver === 'string' && /\b(fluentd|gelf|syslog)\b/.exec(driver)) || [];
      if (collector) {
        plugins.add(`${collector} server`);
        map.set('driver', 'json-file');
        map.delete('options');
        return;
      }
      if (typeof driver !== 'string' || driver === '' || own.has(driver)) return;
      // Probably a typo of a built-in driver: leave it to be reported.
      if ([...own].some((name) => isOneOff(driver, name))) return;
      const [place] = keys;
      plugins.add(`plugin ${driver}`);
      map.set('driver', place === 'volumes' ? 'local' : place === 'networks' ? 'overlay' : 'json-file');
      for (const key of ['driver_opts', 'options']) map.delete(key);
    },
  });
  return { text: plugins.size === 0 ? text : document.toString({ lineWidth: 0 }), plugins: [...plugins] };
}
