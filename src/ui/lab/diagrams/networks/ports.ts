import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { HostPicture, Picture, Shape } from '../../map/model/picture.ts';
import type { Scene } from '../diagram.ts';
import { openPort } from './boxes.ts';
import type { PortsTopic } from './topics.ts';
import type { Words } from './words.ts';

/** On which hosts a service's published port is open, and the tasks behind it. */
export function drawPorts({ service, ports }: PortsTopic, { view, hosts }: Scene, w: Words): Picture {
  const port = ports.find(({ number }) => number === view.visitors?.port) ?? ports[0]!;
  const { mode, at, isServed, protocol, target } = port;
  const nameOf = (number: number): string => code(protocol === 'tcp' ? `:${number}` : `:${number}/${protocol}`);
  const name = nameOf(port.number ?? at[0]?.number ?? target);
  // The visitors' paths bring their own ports and mesh.
  const isVisited =
    view.visitors !== undefined && view.visitors.state !== 'waiting' && view.visitors.port === port.number;
  const hasBand = mode === 'ingress' && !isVisited;
  const tasksOn = ({ tasks }: HostRow) =>
    tasks.filter(({ serviceId, look }) => serviceId === service.id && look !== 'past');
  const most =
    Math.max(...hosts.map((row) => tasksOn(row).length)) + (view.visitors ? 1 : 0) + (hosts.length > 3 ? 1 : 0);

  const hostOf = (row: HostRow): HostPicture => {
    const open = isServed ? at.find(({ host }) => host.name === row.name) : undefined;
    const tasks = tasksOn(row);
    const door: Shape = open
      ? openPort(mode, nameOf(open.number), w)
      : { is: 'tag', icon: 'cross', isDashed: true, text: fill(w.ports.closed, { port: name }) };
    const notes = Object.fromEntries(tasks.map(({ id }) => [id, fill(w.ports.target, { port: target })]));
    const behind: Shape =
      tasks.length > 0
        ? { is: 'tasks', tasks, notes, size: most <= 3 && hosts.length <= 5 ? 'large' : 'small' }
        : { is: 'text', text: open ? w.ports.passesOn : w.ports.noTask, tone: 'quiet' };
    return { tiers: isVisited ? [[behind]] : [[door], [behind]], isTerse: true };
  };
  const sentence = !isServed ? w.says.unserved : mode === 'host' ? w.says.hostMode : w.says.mesh;
  return {
    tiers: isVisited ? [{}] : [{}, hasBand ? { label: w.bands.mesh, tone: 'accent' } : {}],
    hosts: Object.fromEntries(hosts.map((row) => [row.name, hostOf(row)])),
    hasVisitorPaths: isVisited,
    sentence: fill(sentence, { port: name, service: code(service.name), n: at.length }),
    question: { question: { about: 'service', id: service.id }, name: service.name },
  };
}
