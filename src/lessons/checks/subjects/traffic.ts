import { condition, option, property, state, type Subject } from '../subject.ts';
import * as is from '../values.ts';

export const port: Subject = {
  type: is.port,
  description: 'The requests that were sent to a port during the step.',
  example: '{ port: 8080, host: swarm-worker1, answered: 1 }',
  fields: {
    answered: condition(
      is.minimum,
      'This many requests to the port of a host were answered.',
      ({ name, options: { host } }, n) => (host ? ['http', host, Number(name), n] : ['httpAny', Number(name), n]),
      { takes: ['host'] },
    ),
    host: option(is.host, 'Counts only requests to this host.'),
    status: condition(is.oneOf(200), 'A request was answered with status 200.', ({ name }) => ['works', Number(name)]),
    'opened-in-browser': condition(is.yes, "A page on the port was opened in the lab's browser.", ({ name }) => [
      'viewed',
      Number(name),
    ]),
  },
};

export const requests: Subject = {
  type: is.name,
  description:
    'The requests that were sent to a service during the step. [Visitors](lessons.md#visitors) count only for `failed` and `refused`.',
  example: '{ requests: web, answered-by: 2, failed: 0 }',
  fields: {
    'answered-by': condition(
      is.minimum,
      'This many different tasks have answered.',
      ({ name, options: { from } }, n) => (from ? ['knows', from, name, n] : ['by', name, n]),
      { takes: ['from'] },
    ),
    response: condition(
      is.text,
      'The first line of a response contained this text; without `from`, the task that sent it must still be running.',
      ({ name, options: { from } }, text) => (from ? ['received', from, name, text] : ['serves', name, text]),
      { takes: ['from'] },
    ),
    'every-task': condition(
      is.yes,
      'Every running task has answered a request to its own address, as when Prometheus scrapes it.',
      ({ name, options }) => ['measured', options['from'], name],
      { needs: ['from'] },
    ),
    from: option(is.name, "Counts only requests that this service's containers sent."),
    failed: condition(
      is.oneOf(0),
      'No request to a published port has failed or got a 5xx status; for updates, use `zero-downtime` of `service`.',
      ({ name }) => ['lost', name],
    ),
    refused: state(is.yes, 'A request to a published port was refused while all tasks were running.', 'turnedAway'),
    'responses-differ': state(is.yes, 'The latest responses of two tasks have different first lines.', 'differ'),
    'routing-mesh': state(is.yes, 'A request was answered through a node that runs none of the tasks.', 'detour'),
  },
};

export const proxy: Subject = {
  type: is.name,
  description: 'A service that is a reverse proxy, and the requests that it handled during the step.',
  example: '{ proxy: traefik, forwards-to: shop, port: 443 }',
  fields: {
    'forwards-to': condition(
      is.name,
      'The proxy passed a request to this service and returned its response.',
      ({ name, options }, service) => ['behind', name, service, options['port'] ?? 80, options['response']],
      { takes: ['port', 'response'] },
    ),
    port: option(is.port, 'The port on which the proxy received the request; the default is 80.'),
    response: option(is.text, 'Text that the first line of the response must contain.'),
    'uses-vip-of': property(is.name, "The proxy's latest request to this service went to its virtual IP.", 'viaVip'),
    'passes-client-ip-to': property(
      is.name,
      "This service's response, through the proxy, ended with the address of the host that asked.",
      'tellsCaller',
    ),
    redirects: state(is.yes, 'The proxy answered a request to port 80 with a redirect.', 'redirects'),
  },
};
