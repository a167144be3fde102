/* Stack files that are merged. Each of these lists has entries that share their key, out of order. */

const lists = [
  'ports: ["8443:443", "8443:443/udp", "80:80"]',
  'ports: ["81", "82"]',
  'secrets: [z, {source: a, target: one}, {source: a, target: two}]',
  'configs: [z, {source: a, target: /one}, {source: a, target: /two}]',
  'volumes: ["z:/z", "one:/data", "two:/data"]',
];

const file = (service: string, field: string): string => `services: {${service}: {image: nginx, ${field}}}`;

/** The list in the earlier file, in the later one, in both, and in a service that only one file has. */
const pairsWith = (list: string): (readonly [string, string])[] => [
  [file('web', list), file('web', 'user: me')],
  [file('web', 'user: me'), file('web', list)],
  [file('web', list), file('web', list)],
  [file('web', list), file('other', 'user: me')],
];

export const mergeLines: readonly string[] = lists
  .flatMap(pairsWith)
  .map(
    ([first, second]) =>
      `echo '${first}' > first.yml; echo '${second}' | docker stack config -c first.yml -c -; rm first.yml`,
  );
