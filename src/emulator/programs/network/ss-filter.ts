import { inNetwork, reversed, type Header } from '../../net/index.ts';
import { Exit, NotEmulated } from '../shared/options.ts';
import { compare, readExpression, type Test } from './expression.ts';
import { portNamed } from './names.ts';

const all =
  'established syn-sent syn-recv fin-wait-1 fin-wait-2 time-wait unconnected close-wait last-ack listening closing'.split(
    ' ',
  );
const except = (form: RegExp): string[] => all.filter((state) => !form.test(state));
const groups = new Map([
  ...all.map((state): [string, string[]] => [state, [state]]),
  ...Object.entries({
    all,
    close: ['unconnected'],
    closed: ['unconnected'],
    connected: except(/unconn|listen/),
    synchronized: except(/unconn|listen|sent/),
    bucket: ['syn-recv', 'time-wait'],
    big: except(/recv|time/),
  }),
]);
const operators = new Map(
  Object.entries({ eq: '=', ne: '!=', neq: '!=', gt: '>', lt: '<', ge: '>=', geq: '>=', le: '<=', leq: '<=' }),
);

function unreadable(reason: string): never {
  throw new Exit(`Error: ${reason}.\nCannot parse dst/src address.\n`);
}

/** Reads the operands of ss. `states` is undefined unless they name any. */
export function readSocketFilter(
  text: string,
  lookup: (name: string) => string[] | undefined,
): { states: ReadonlySet<string> | undefined; test: Test<Header> } {
  const words: string[] = text.match(/[()]|[^\s()]+/g) ?? [];
  const invalid = new Exit('ss: bison bellows (while parsing filter): "syntax error!" Sorry.\n', 255);
  let states: Set<string> | undefined;
  while (/^(state|excl|exclude)$/.test(words[0] ?? '')) {
    const [verb, name = ''] = words.splice(0, 2);
    const group = groups.get(name.toLowerCase());
    if (!group) throw new Exit(`ss: wrong state name: ${name}\n`, 255);
    states ??= new Set(verb === 'state' ? [] : all);
    for (const state of group) states[verb === 'state' ? 'add' : 'delete'](state);
  }
  const networkOf = (place: string): Test<string> => {
    if (/^\*?$/.test(place)) return () => true;
    const [name = '', bits = '32'] = place.split('/');
    return inNetwork(`${lookup(name)?.[0] ?? unreadable(`an inet prefix is expected rather than "${place}"`)}/${bits}`);
  };
  const primitive = (): Test<Header> => {
    const key = words.shift()!;
    if (/^(dev|fwmark|cgroup|autobound)$/.test(key)) throw new NotEmulated(`the filter ${key}`);
    const isPort = /^[sd]port$/.test(key);
    if (!isPort && key !== 'src' && key !== 'dst') {
      networkOf(key.split(':')[0]!);
      throw invalid;
    }
    const operator = operators.get(words[0] ?? '') ?? /^(==?|!=|[<>]=?)$/.exec(words[0] ?? '')?.[0];
    const [value] = words.splice(0, operator ? 2 : 1).slice(operator ? 1 : 0);
    if (value === undefined || (!isPort && operator && !operator.startsWith('='))) throw invalid;
    if (/\[|:.*:/.test(value)) throw new NotEmulated(`the address ${value}`);
    const [place = '', service = '*'] = (isPort && !value.includes(':') ? `:${value}` : value).split(':');
    const wanted =
      service === '*' ? undefined : (portNamed(service) ?? unreadable(`"${service}" does not look like a port`));
    const isInside = networkOf(place);
    return (header) => {
      const { address, port } = key.startsWith('s') ? reversed(header) : header;
      return isInside(address || '0.0.0.0') && (wanted === undefined || compare(operator ?? '=', port, wanted));
    };
  };
  return { states, test: readExpression(words, primitive, invalid, true) };
}
