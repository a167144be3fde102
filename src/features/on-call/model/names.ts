import type { App } from './app.ts';

export const manager = 'swarm-manager';
export const workers = ['swarm-worker1', 'swarm-worker2'] as const;
export type Worker = (typeof workers)[number];

const addresses: Readonly<Record<Worker, string>> = {
  'swarm-worker1': '192.168.99.102',
  'swarm-worker2': '192.168.99.103',
};

/** The placeholders that all commands and texts of an incident may use, as in `docker service ps {web}`. */
export type Names = Readonly<Record<string, string>>;

/** @param dbHost the worker that runs the database */
export function namesOf({ name, port, caFile, services, image }: App, dbHost: Worker): Names {
  const worker = dbHost === workers[0] ? workers[1] : workers[0];
  const folder = `/root/${name}`;
  const [scheme, defaultPort] = caFile === undefined ? ['http', 80] : ['https', 443];
  return {
    stack: name,
    port: String(port),
    url: `${scheme}://192.168.99.101${port === defaultPort ? '' : `:${port}`}`,
    scheme,
    folder,
    file: `${folder}/stack.yml`,
    deploy: `docker stack deploy -d -c ${folder}/stack.yml ${name}`,
    image: image.name,
    tag: image.tag,
    nextTag: image.nextTag,
    ...(image.webApp.records !== undefined && { records: image.webApp.records }),
    manager,
    dbHost,
    dbHostAddress: addresses[dbHost],
    // The worker without the database.
    worker,
    workerAddress: addresses[worker],
    // For each role, `{web}` is the service's name (`shop_api`), and `{webKey}` its key in the stack file (`api`).
    ...Object.fromEntries(
      Object.entries(services).flatMap(([role, key]) => [
        [role, `${name}_${key}`],
        [`${role}Key`, key],
      ]),
    ),
  };
}
