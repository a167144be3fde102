import { ApiError, type NodeSpec } from '../../api/index.ts';
import { onceEach, type Co } from '../../sim/index.ts';
import { objectBody } from '../api/body.ts';
import { Filters, versionOf } from '../api/parameters.ts';
import { flag } from '../api/query.ts';
import type { Answer, Call, Route } from '../api/call.ts';
import type { Daemon } from '../daemon.ts';
import { presentNode } from './present.ts';
import { shaped } from './shape.ts';

const known = ['name', 'id', 'label', 'node.label', 'role', 'membership'];

/** /nodes (models moby daemon/cluster/nodes.go). */
export function routes(daemon: Daemon): Route[] {
  const { swarm } = daemon;
  const present = onceEach(presentNode);

  function* list(call: Call): Co<Answer> {
    const control = swarm.control();
    const filters = new Filters(call.query, known);
    const role = filters.words('role', ['worker', 'manager'], (value) => `Invalid role filter: '${value}'`);
    const membership = filters.words(
      'membership',
      ['accepted', 'pending'],
      (value) => `Invalid membership filter: '${value}'`,
    );
    const nodes = (yield* control.list('node')).filter(
      (node) =>
        filters.prefix('name', node.description?.Hostname ?? '') &&
        filters.prefix('id', node.id) &&
        filters.labels('label', node.description?.Engine.Labels ?? {}) &&
        filters.labels('node.label', node.spec.Labels ?? {}) &&
        role(node.role) &&
        membership('accepted'),
    );
    return { body: nodes.map(present) };
  }

  function* update(call: Call): Co<Answer> {
    const given = shaped(objectBody<NodeSpec>(call, 'swarm.NodeSpec'), 'swarm.NodeSpec') as unknown as NodeSpec;
    const version = versionOf(call.query, 'node');
    const control = swarm.control();
    const spec = normalNode(given);
    const node = yield* swarm.find('node', call.id);
    yield* control.updateNode(node.id, version, spec);
    return { status: 200 };
  }

  return [
    ['GET', '/nodes', list],
    [
      'GET',
      '/nodes/{id}',
      function* (call) {
        return { body: present(yield* swarm.find('node', call.id)) };
      },
    ],
    [
      'DELETE',
      '/nodes/{id}',
      function* (call) {
        const control = swarm.control();
        yield* control.removeNode((yield* swarm.find('node', call.id)).id, flag(call.query, 'force'));
        return { status: 200 };
      },
    ],
    ['POST', '/nodes/{id}/update', update],
  ];
}

/**
 * A node's role and availability in lower case: the daemon compares them without regard to case. Throws 400 for unknown
 * and missing ones.
 */
function normalNode(spec: NodeSpec): NodeSpec {
  const [Role, Availability] = [spec.Role?.toLowerCase(), spec.Availability?.toLowerCase()];
  if (!/^(worker|manager)$/.test(Role ?? ''))
    throw new ApiError(400, `invalid Role: ${JSON.stringify(spec.Role ?? '')}`);
  if (!/^(active|pause|drain)$/.test(Availability ?? ''))
    throw new ApiError(400, `invalid Availability: ${JSON.stringify(spec.Availability ?? '')}`);
  return { ...spec, Role, Availability } as NodeSpec;
}
