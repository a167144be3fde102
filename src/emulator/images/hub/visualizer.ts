import { Errno, NetError, type Process, type Program } from '../../host/index.ts';
import { second, within, type Co } from '../../sim/index.ts';
import { untilSignal } from '../shared/daemon.ts';

interface Node {
  ID: string;
  Spec: { Role: string };
  Status: { State: string };
  Description: { Hostname: string; Resources: { MemoryBytes: number } };
}

interface Task {
  NodeID?: string;
  ServiceID: string;
  Slot?: number;
  DesiredState: string;
  Status: { State: string };
  Spec: { ContainerSpec?: { Image?: string } };
}

interface Service {
  ID: string;
  Spec: { Name: string };
}

const socket = 'unix:///var/run/docker.sock';

function* list<T>(self: Process, path: string): Co<T[]> {
  const { body } = yield* self.request(socket, { method: 'GET', target: path, headers: {} });
  return Array.isArray(body) ? (body as T[]) : [];
}

/** A picture of each node with its tasks, read from the engine's mounted socket. */
function* picture(self: Process): Co<string> {
  const [nodes, tasks] = [yield* list<Node>(self, '/nodes'), yield* list<Task>(self, '/tasks')];
  const services = new Map((yield* list<Service>(self, '/services')).map(({ ID, Spec }) => [ID, Spec.Name]));
  const card = ({ ServiceID, Slot, Status, Spec }: Task): string =>
    `      <li>${services.get(ServiceID) ?? ServiceID}${Slot ? `.${Slot}` : ''} (${(Spec.ContainerSpec?.Image ?? '').replace(/@.*/, '')}): ${Status.State}</li>\n`;
  return nodes
    .map(({ ID, Spec, Status, Description: { Hostname, Resources } }) => {
      const own = tasks.filter(({ NodeID, DesiredState }) => NodeID === ID && DesiredState === 'running');
      const memory = (Resources.MemoryBytes / 1024 ** 3).toFixed(3);
      return `    <h2>${Hostname}</h2>\n    <p>${Spec.Role}, ${Status.State}, ${memory}G RAM</p>\n    <ul>\n${own.map(card).join('')}    </ul>\n`;
    })
    .join('');
}

/**
 * The page of `docker-swarm-visualizer`, as text instead of a drawing. The real one sends its page at once, and draws what
 * the engine tells later: so while the engine does not answer, this one shows what it told last.
 */
export const visualizer: Program = function* (self) {
  let last = '';
  self.serve(Number(self.env.get('PORT') ?? 8080), function* () {
    let body: string;
    try {
      body = last = yield* within(self.clock, picture(self), second, () => last);
    } catch (error) {
      if (!(error instanceof Errno) && !(error instanceof NetError)) throw error;
      yield* self.printError('Error: connect ENOENT /var/run/docker.sock\n');
      body = '    <p>The socket of the Docker engine is not mounted at /var/run/docker.sock.</p>\n';
    }
    const head = '<head>\n    <meta charset="utf-8">\n    <title>Visualizer</title>\n  </head>';
    return {
      status: 200,
      headers: { 'content-type': 'text/html; charset=utf-8' },
      body: `<!DOCTYPE html>\n<html>\n  ${head}\n  <body>\n${body}  </body>\n</html>\n`,
    };
  });
  yield* self.print('\n> swarmVisualizer@0.0.1 start /app\n> node server.js\n\n');
  yield* untilSignal(self);
  return 0;
};

/** The image's health check. */
export const check: Program = function* (self) {
  try {
    const request = { method: 'GET', target: '/', headers: {} };
    const { status } = yield* self.request(`tcp://localhost:${self.env.get('PORT') ?? 8080}`, request);
    return status === 200 ? 0 : 1;
  } catch (error) {
    if (error instanceof NetError) return 1;
    throw error;
  }
};
